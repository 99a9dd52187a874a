apiVersion: faultline/v2
name: sc-31-4-of-8-at-once
about: four of eight shards fail at once; the other half is not a majority, so none ever recovers
topology: { partitions: 8 }
protocol:
  suspicion: { policy: confirming, confirm: 1s }
  recovery: { maxConcurrent: 3 }
phases: { chaos: 10s }
script:
  - at: 0s
    report: { partitions: [P0, P1, P2, P3] }
  - at: 50ms
    report: { partitions: [P0, P1, P2, P3] }
expect:
  never: [recovery-completed]
  observed:
    - { at: 1050ms, status-changed: { partition: P0, to: failed, reason: confirmed } }
    - { at: 1050ms, status-changed: { partition: P1, to: failed, reason: confirmed } }
    - { at: 1050ms, status-changed: { partition: P2, to: failed, reason: confirmed } }
    - { at: 1050ms, status-changed: { partition: P3, to: failed, reason: confirmed } }
    - { at: 1050ms, escalated: { partition: P0, cause: quorum-lost } }
    - { at: 1050ms, escalated: { partition: P1, cause: quorum-lost } }
    - { at: 1050ms, escalated: { partition: P2, cause: quorum-lost } }
    - { at: 1050ms, escalated: { partition: P3, cause: quorum-lost } }
    - { at: 1050ms, quorum-judged: { partition: P0, state: 3, active: 4, in-progress: 0, total: 8 } }
    - { count: 4, quorum-judged: { state: 3, active: 4, in-progress: 0 } }
    - { count: 4, quorum-judged: {} }
    - { count: 0, lock-reserved: {} }
    - { count: 0, paused: {} }
thresholds:
  failures: ["=4"]
  attempts: ["=0"]
  quorum.losses: ["=4"]
