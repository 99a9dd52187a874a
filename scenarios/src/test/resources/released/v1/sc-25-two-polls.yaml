apiVersion: faultline/v1
name: sc-25-two-polls
about: a recovery of 1.7 s is seen by two polls, which makes one alert that fires twice
topology: { partitions: 5 }
protocol:
  suspicion: { policy: confirming, confirm: 1s }
  recovery: { phases: { detecting: 100ms, redistributing: 500ms, rebalancing: 1s, validating: 100ms } }
  monitor: { poll: 1s, limits: { detection: 2s } }
phases: { chaos: 10s }
script:
  - at: 1500ms
    report: { partitions: [P1], times: 2 }
expect:
  sometimes: [recovery-completed]
  observed:
    - { at: 4200ms, status-changed: { partition: P1, to: healthy } }
    - { at: 3s, alert-raised: { rule: failed } }
    - { at: 3s, alert-fired: { rule: failed } }
    - { at: 4s, alert-fired: { rule: failed } }
    - { at: 5s, alert-cleared: { rule: failed, polls: 2 } }
    - { at: 5s, health-sampled: { level: healthy } }
    - { count: 2, alert-fired: {} }
    - { count: 1, alert-raised: {} }
thresholds:
  alerts: ["=2"]
  alerts.raised: ["=1"]
