# Test 1 of 18 in Phase45E2EValidationTest of Luciferase (github.com/Hellblazer/Luciferase): partition 1 of 5 is
# reported at 0 and 50 ms and declared failed after 1 s; suspicion within 100 ms and recovery within 1.7 s are
# asserted, and that nobody else is affected. It polls by hand, at 1100, and begins to recover at 1200.
apiVersion: faultline/v2
name: single-heartbeat-failure
about: one of five partitions misses two heartbeats and is back 1275 ms after the first
topology: { partitions: 5 }
protocol:
  suspicion: { policy: confirming, confirm: 1s }
  recovery: { maxConcurrent: 3, lockTimeout: 30s, stops: all }
phases: { chaos: 10s }
script:
  - at: 0s
    report: { partitions: [P1] }
  - at: 50ms
    report: { partitions: [P1] }
expect:
  sometimes: [recovery-completed]
  observed:
    - { at: 50ms, status-changed: { partition: P1, to: suspected } }
    - { at: 1050ms, status-changed: { partition: P1, to: failed } }
    - { at: 1275ms, phase-entered: { partition: P1, phase: complete } }
    - { at: 1275ms, status-changed: { partition: P1, to: healthy } }
    - { count: 3, status-changed: {} }
    - { between: 0s..1700ms, phase-entered: { partition: P1, phase: complete } }
thresholds:
  suspicion.latency: ["max=50ms", "max<100ms"]
  detection.latency: ["max=1050ms"]
  recovery.latency: ["max=225ms", "max<1700ms"]
