# Test 11 of 18 in Phase45E2EValidationTest of Luciferase (github.com/Hellblazer/Luciferase): shards 0, 1 and 2 of 6
# fail together behind a network split, which in the test is a flag that is never read. The test's assertion that split
# brain is avoided checks a constant. Half is not a majority, so with the documented quorum no shard is recovered. The
# test passes because it configures no quorum.
apiVersion: faultline/v2
name: three-at-once-split
about: three of six shards are cut off; the quorum keeps the other three from taking over
topology: { partitions: 6 }
protocol:
  suspicion: { policy: confirming, confirm: 1s }
  recovery: { maxConcurrent: 3, lockTimeout: 30s }
phases: { chaos: 10s }
faults:
  - at: 0s
    network-split: { groups: [[n0, n1, n2]] }
script:
  - at: 0s
    report: { partitions: [P0, P1, P2] }
  - at: 50ms
    report: { partitions: [P0, P1, P2] }
expect:
  sometimes: [recovery-escalated]
  observed:
    - { at: 50ms, status-changed: { partition: P0, to: suspected } }
    - { at: 50ms, status-changed: { partition: P1, to: suspected } }
    - { at: 50ms, status-changed: { partition: P2, to: suspected } }
    - { at: 50ms, quorum-lost: { active: 3, total: 6 } }
    - { at: 1050ms, status-changed: { partition: P0, to: failed } }
    - { at: 1050ms, quorum-judged: { partition: P0, state: 3, active: 3, in-progress: 0, total: 6 } }
    - { at: 1050ms, status-changed: { partition: P1, to: failed } }
    - { at: 1050ms, quorum-judged: { partition: P1, state: 3, active: 3, in-progress: 0, total: 6 } }
    - { at: 1050ms, status-changed: { partition: P2, to: failed } }
    - { at: 1050ms, quorum-judged: { partition: P2, state: 3, active: 3, in-progress: 0, total: 6 } }
    - { count: 3, escalated: { cause: quorum-lost } }
    - { count: 0, phase-entered: {} }
    - { count: 0, status-changed: { to: healthy } }
    - { count: 3, partition-down: {} }
thresholds:
  quorum.losses: ["=3"]
  attempts: ["=0"]
