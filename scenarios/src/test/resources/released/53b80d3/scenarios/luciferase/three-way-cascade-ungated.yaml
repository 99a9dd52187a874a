# Test 6 of 18 in Phase45E2EValidationTest of Luciferase (github.com/Hellblazer/Luciferase): shards 0, 1 and 2 of 6 fail
# 100 ms apart. The test asserts that all are suspected and that the total time is below 8 s. No quorum is required
# here, as in the test itself.
apiVersion: faultline/v2
name: three-way-cascade-ungated
about: with no quorum required, three failed shards are recovered in succession within one pause
topology: { partitions: 6 }
protocol:
  suspicion: { policy: confirming, confirm: 1s }
  recovery: { maxConcurrent: 3, lockTimeout: 30s, stops: all }
  quorum: ungated
phases: { chaos: 10s }
script:
  - at: 0s
    report: { partitions: [P0] }
  - at: 50ms
    report: { partitions: [P0] }
  - at: 100ms
    report: { partitions: [P1] }
  - at: 150ms
    report: { partitions: [P1] }
  - at: 200ms
    report: { partitions: [P2] }
  - at: 250ms
    report: { partitions: [P2] }
expect:
  sometimes: [recovery-completed]
  observed:
    - { at: 1050ms, status-changed: { partition: P0, to: failed } }
    - { at: 1275ms, phase-entered: { partition: P0, phase: complete } }
    - { at: 1150ms, status-changed: { partition: P1, to: failed } }
    - { at: 1375ms, phase-entered: { partition: P1, phase: complete } }
    - { at: 1250ms, status-changed: { partition: P2, to: failed } }
    - { at: 1475ms, phase-entered: { partition: P2, phase: complete } }
    - { count: 3, attempt-finished: { succeeded: true } }
    - { count: 0, escalated: {} }
    - { count: 3, between: 0s..8s, phase-entered: { phase: complete } }
    - { count: 1, paused: {} }
thresholds:
  successes: ["=3"]
  quorum.losses: ["=0"]
