# Test 9 of 18 in Phase45E2EValidationTest of Luciferase (github.com/Hellblazer/Luciferase): partitions 0 to 3
# of 8 fail 100 ms apart (the documents say 50); a total below 8 s is asserted. Here without a quorum, as in the
# test itself.
apiVersion: faultline/v2
name: four-way-cascade-ungated
about: without a quorum the same four partitions are recovered; the fourth finds a permit free, as the first is done
topology: { partitions: 8 }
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
  - at: 300ms
    report: { partitions: [P3] }
  - at: 350ms
    report: { partitions: [P3] }
expect:
  sometimes: [recovery-completed]
  observed:
    - { at: 1050ms, status-changed: { partition: P0, to: failed } }
    - { at: 1275ms, phase-entered: { partition: P0, phase: complete } }
    - { at: 1150ms, status-changed: { partition: P1, to: failed } }
    - { at: 1375ms, phase-entered: { partition: P1, phase: complete } }
    - { at: 1250ms, status-changed: { partition: P2, to: failed } }
    - { at: 1475ms, phase-entered: { partition: P2, phase: complete } }
    - { at: 1350ms, status-changed: { partition: P3, to: failed } }
    - { at: 1575ms, phase-entered: { partition: P3, phase: complete } }
    - { count: 4, attempt-finished: { succeeded: true } }
    - { count: 0, escalated: {} }
    - { count: 4, between: 0s..8s, phase-entered: { phase: complete } }
thresholds:
  successes: ["=4"]
  quorum.losses: ["=0"]
