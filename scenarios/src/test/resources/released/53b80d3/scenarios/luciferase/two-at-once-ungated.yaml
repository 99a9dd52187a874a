# Test 10 of 18 in Phase45E2EValidationTest of Luciferase (github.com/Hellblazer/Luciferase): shards 0 and 1 of 4 fail
# together. The test asserts that both are suspected and that the total time is below 3 s. No quorum is required here,
# as in the test itself.
apiVersion: faultline/v2
name: two-at-once-ungated
about: with no quorum required, two failed shards are recovered together, as fast as one
topology: { partitions: 4 }
protocol:
  suspicion: { policy: confirming, confirm: 1s }
  recovery: { maxConcurrent: 3, lockTimeout: 30s, stops: all }
  quorum: ungated
phases: { chaos: 10s }
script:
  - at: 0s
    report: { partitions: [P0, P1] }
  - at: 50ms
    report: { partitions: [P0, P1] }
expect:
  sometimes: [recovery-completed]
  observed:
    - { at: 1050ms, status-changed: { partition: P0, to: failed } }
    - { at: 1275ms, phase-entered: { partition: P0, phase: complete } }
    - { at: 1050ms, status-changed: { partition: P1, to: failed } }
    - { at: 1275ms, phase-entered: { partition: P1, phase: complete } }
    - { count: 2, attempt-finished: { succeeded: true } }
    - { count: 0, escalated: {} }
    - { count: 2, between: 0s..3s, phase-entered: { phase: complete } }
thresholds:
  successes: ["=2"]
  quorum.losses: ["=0"]
