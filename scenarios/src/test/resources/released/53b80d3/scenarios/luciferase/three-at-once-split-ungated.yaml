# Test 11 of 18 in Phase45E2EValidationTest of Luciferase (github.com/Hellblazer/Luciferase): shards 0, 1 and 2 of 6
# fail together behind a network split, which in the test is a flag that is never read. The test's assertion that split
# brain is avoided checks a constant. No quorum is required here, as in the test itself. The split starts just after the
# three shards have reported that they are up. The result is split brain: none of the recovery's later messages reaches
# them.
apiVersion: faultline/v2
name: three-at-once-split-ungated
about: with no quorum required, three isolated shards are declared recovered although no client can reach them
topology: { partitions: 6 }
protocol:
  suspicion: { policy: confirming, confirm: 1s }
  recovery: { maxConcurrent: 3, lockTimeout: 30s, stops: all }
  quorum: ungated
phases: { chaos: 10s }
faults:
  - at: 1100ms
    network-split: { groups: [[n0, n1, n2]] }
script:
  - at: 0s
    report: { partitions: [P0, P1, P2] }
  - at: 50ms
    report: { partitions: [P0, P1, P2] }
expect:
  breaks: [live-owners] # isolated shards are assigned entities
  sometimes: [recovery-completed]
  observed:
    - { at: 1050ms, status-changed: { partition: P0, to: failed } }
    - { at: 1275ms, phase-entered: { partition: P0, phase: complete } }
    - { at: 1050ms, status-changed: { partition: P1, to: failed } }
    - { at: 1275ms, phase-entered: { partition: P1, phase: complete } }
    - { at: 1050ms, status-changed: { partition: P2, to: failed } }
    - { at: 1275ms, phase-entered: { partition: P2, phase: complete } }
    - { count: 3, attempt-finished: { succeeded: true } }
    - { count: 0, escalated: {} }
    - { count: 3, at: 1275ms, status-changed: { to: healthy } }
    - { count: 3, partition-down: {} }
    - { count: 0, partition-up: {} }
thresholds:
  successes: ["=3"]
  quorum.losses: ["=0"]
