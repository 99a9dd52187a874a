# Test 2 of 18 in Phase45E2EValidationTest of Luciferase (github.com/Hellblazer/Luciferase): partition 2 of 5
# misses the barrier at 0 and 50 ms; suspicion within 500 ms is asserted.
apiVersion: faultline/v2
name: single-barrier-timeout
about: one of five partitions misses the barrier twice and is suspected at once, as its reports come 50 ms apart
topology: { partitions: 5 }
protocol:
  suspicion: { policy: confirming, confirm: 1s }
  recovery: { maxConcurrent: 3, lockTimeout: 30s, stops: all }
phases: { chaos: 10s }
script:
  - at: 0s
    report: { partitions: [P2] }
  - at: 50ms
    report: { partitions: [P2] }
expect:
  sometimes: [recovery-completed]
  observed:
    - { at: 50ms, status-changed: { partition: P2, to: suspected } }
    - { at: 1050ms, status-changed: { partition: P2, to: failed } }
    - { at: 1275ms, phase-entered: { partition: P2, phase: complete } }
    - { at: 1275ms, status-changed: { partition: P2, to: healthy } }
    - { count: 3, status-changed: {} }
thresholds:
  suspicion.latency: ["max=50ms", "max<500ms"]
