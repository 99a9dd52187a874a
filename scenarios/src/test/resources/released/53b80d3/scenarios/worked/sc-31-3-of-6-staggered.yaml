apiVersion: faultline/v2
name: sc-31-3-of-6-staggered
about: three of six shards fail in succession but are suspected together, so there is no quorum to recover even the first
topology: { partitions: 6 }
protocol:
  suspicion: { policy: confirming, confirm: 1s }
  recovery: { maxConcurrent: 3 }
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
  never: [recovery-completed]
  observed:
    - { at: 1050ms, status-changed: { partition: P0, to: failed, reason: confirmed } }
    - { at: 1150ms, status-changed: { partition: P1, to: failed, reason: confirmed } }
    - { at: 1250ms, status-changed: { partition: P2, to: failed, reason: confirmed } }
    - { at: 1050ms, escalated: { partition: P0, cause: quorum-lost } }
    - { at: 1150ms, escalated: { partition: P1, cause: quorum-lost } }
    - { at: 1250ms, escalated: { partition: P2, cause: quorum-lost } }
    - { at: 1050ms, quorum-judged: { partition: P0, state: 3, active: 3, in-progress: 0, total: 6 } }
    - { count: 3, quorum-judged: { state: 3, active: 3, in-progress: 0 } }
    - { count: 3, quorum-judged: {} }
    - { count: 0, lock-reserved: {} }
    - { count: 0, paused: {} }
thresholds:
  failures: ["=3"]
  attempts: ["=0"]
  quorum.losses: ["=3"]
