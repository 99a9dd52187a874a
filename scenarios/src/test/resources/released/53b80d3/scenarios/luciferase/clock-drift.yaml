# Test 15 of 18 in Phase45E2EValidationTest of Luciferase (github.com/Hellblazer/Luciferase): the clock gains 1 ms per
# second, and shard 0 of 5 is reported at 100 and 150 ms. The test asserts suspicion within 200 ms. Here the 1 s
# confirmation takes 999.001 ms.
apiVersion: faultline/v2
name: clock-drift
about: a clock that runs 0.1% fast confirms a failure one millisecond early
topology: { partitions: 5 }
protocol:
  suspicion: { policy: confirming, confirm: 1s }
  recovery: { maxConcurrent: 3, lockTimeout: 30s, stops: all }
phases: { chaos: 10s }
faults:
  - at: 0s
    clock-drift: { nodes: [coordinator], ppm: 1000 }
script:
  - at: 100ms
    report: { partitions: [P0] }
  - at: 150ms
    report: { partitions: [P0] }
expect:
  sometimes: [recovery-completed]
  observed:
    - { at: 150ms, status-changed: { partition: P0, to: suspected } }
    - { at: 1149001us, status-changed: { partition: P0, to: failed } }
    - { at: 1374001us, phase-entered: { partition: P0, phase: complete } }
thresholds:
  suspicion.latency: ["max=50ms", "max<200ms"]
