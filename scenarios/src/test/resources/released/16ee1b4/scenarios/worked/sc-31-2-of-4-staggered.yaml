apiVersion: faultline/v2
name: sc-31-2-of-4-staggered
about: two of four partitions fail one after another, but are suspected together, so there is no quorum to recover even the first
topology: { partitions: 4 }
protocol:
  suspicion: { policy: confirming, confirm: 1s }
  recovery: { maxConcurrent: 3 }
phases: { chaos: 10s }
script:
  - at: 0s
    report: { partitions: [P0] }
  - at: 50ms
    report: { partitions: [P0] }
  - at: 500ms
    report: { partitions: [P1] }
  - at: 550ms
    report: { partitions: [P1] }
expect:
  never: [recovery-completed]
  observed:
    - { at: 1050ms, status-changed: { partition: P0, to: failed, reason: confirmed } }
    - { at: 1550ms, status-changed: { partition: P1, to: failed, reason: confirmed } }
    - { at: 1050ms, escalated: { partition: P0, cause: quorum-lost } }
    - { at: 1550ms, escalated: { partition: P1, cause: quorum-lost } }
    - { at: 1050ms, quorum-judged: { partition: P0, state: 3, active: 2, in-progress: 0, total: 4 } }
    - { count: 2, quorum-judged: { state: 3, active: 2, in-progress: 0 } }
    - { count: 2, quorum-judged: {} }
    - { count: 0, lock-reserved: {} }
    - { count: 0, paused: {} }
thresholds:
  failures: ["=2"]
  attempts: ["=0"]
  quorum.losses: ["=2"]
