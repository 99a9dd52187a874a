# Test 9 of 18 in Phase45E2EValidationTest of Luciferase (github.com/Hellblazer/Luciferase): shards 0 to 3 of 8 fail 100
# ms apart (50 ms according to its documentation). The test asserts a total time below 8 s. Half is not a majority, so
# with the documented quorum no shard is recovered. The test passes because it configures no quorum.
apiVersion: faultline/v2
name: four-way-cascade
about: four of eight shards fail in succession and are never recovered, because half is not a majority
topology: { partitions: 8 }
protocol:
  suspicion: { policy: confirming, confirm: 1s }
  recovery: { maxConcurrent: 3, lockTimeout: 30s }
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
  sometimes: [recovery-escalated]
  observed:
    - { at: 50ms, status-changed: { partition: P0, to: suspected } }
    - { at: 150ms, status-changed: { partition: P1, to: suspected } }
    - { at: 250ms, status-changed: { partition: P2, to: suspected } }
    - { at: 350ms, status-changed: { partition: P3, to: suspected } }
    - { at: 350ms, quorum-lost: { active: 4, total: 8 } }
    - { at: 1050ms, status-changed: { partition: P0, to: failed } }
    - { at: 1050ms, quorum-judged: { partition: P0, state: 3, active: 4, in-progress: 0, total: 8 } }
    - { at: 1150ms, status-changed: { partition: P1, to: failed } }
    - { at: 1150ms, quorum-judged: { partition: P1, state: 3, active: 4, in-progress: 0, total: 8 } }
    - { at: 1250ms, status-changed: { partition: P2, to: failed } }
    - { at: 1250ms, quorum-judged: { partition: P2, state: 3, active: 4, in-progress: 0, total: 8 } }
    - { at: 1350ms, status-changed: { partition: P3, to: failed } }
    - { at: 1350ms, quorum-judged: { partition: P3, state: 3, active: 4, in-progress: 0, total: 8 } }
    - { count: 4, escalated: { cause: quorum-lost } }
    - { count: 0, phase-entered: {} }
    - { count: 0, status-changed: { to: healthy } }
thresholds:
  quorum.losses: ["=4"]
  attempts: ["=0"]
