# Test 13 of 18 in Phase45E2EValidationTest of Luciferase (github.com/Hellblazer/Luciferase): shards 0, 2, 4 and 6 of 8
# fail together. The test asserts a total time below 5 s and no deadlock. No quorum is required here, as in the test
# itself.
apiVersion: faultline/v2
name: four-at-once-ungated
about: with no quorum required, three of four failed shards are recovered at once, and the fourth waits for a slot
topology: { partitions: 8 }
protocol:
  suspicion: { policy: confirming, confirm: 1s }
  recovery: { maxConcurrent: 3, lockTimeout: 30s, stops: all }
  quorum: ungated
phases: { chaos: 10s }
script:
  - at: 0s
    report: { partitions: [P0, P2, P4, P6] }
  - at: 50ms
    report: { partitions: [P0, P2, P4, P6] }
expect:
  sometimes: [recovery-completed]
  observed:
    - { at: 1050ms, status-changed: { partition: P0, to: failed } }
    - { at: 1275ms, phase-entered: { partition: P0, phase: complete } }
    - { at: 1050ms, status-changed: { partition: P2, to: failed } }
    - { at: 1275ms, phase-entered: { partition: P2, phase: complete } }
    - { at: 1050ms, status-changed: { partition: P4, to: failed } }
    - { at: 1275ms, phase-entered: { partition: P4, phase: complete } }
    - { at: 1050ms, status-changed: { partition: P6, to: failed } }
    - { at: 1500ms, phase-entered: { partition: P6, phase: complete } }
    - { count: 4, attempt-finished: { succeeded: true } }
    - { count: 0, escalated: {} }
    - { count: 4, between: 0s..5s, phase-entered: { phase: complete } }
    - { at: 1275ms, lock-granted: { partition: P6, waited: 225ms } }
thresholds:
  successes: ["=4"]
  quorum.losses: ["=0"]
