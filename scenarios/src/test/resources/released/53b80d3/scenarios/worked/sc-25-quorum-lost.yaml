apiVersion: faultline/v2
name: sc-25-quorum-lost
about: three of five shards fail at once, and the lost-quorum alert outranks the failure alert
topology: { partitions: 5 }
protocol:
  suspicion: { policy: confirming, confirm: 1s }
  monitor: { poll: 1s, limits: { detection: 2s } }
phases: { chaos: 10s }
script:
  - at: 1500ms
    report: { partitions: [P0, P1, P2], times: 2 }
expect:
  sometimes: [quorum-lost]
  observed:
    - { at: 2s, health-sampled: { level: quorum-lost, suspected: 3 } }
    - { at: 3s, health-sampled: { level: quorum-lost, failed: 3 } }
    - { at: 3s, alert-raised: { rule: failed, reading: 3 > 0 } }
    - { at: 2s, alert-raised: { rule: quorum-lost } }
    - { at: 2s, alert-raised: { rule: suspected } }
    - { at: 3s, alert-cleared: { rule: suspected, polls: 1 } }
    - { count: 0, health-sampled: { level: critical } }
