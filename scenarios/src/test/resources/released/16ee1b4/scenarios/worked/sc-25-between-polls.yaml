apiVersion: faultline/v2
name: sc-25-between-polls
about: a failure that comes and goes between two polls raises no alert, though its suspicion was seen
topology: { partitions: 5 }
protocol:
  suspicion: { policy: confirming, confirm: 1s }
  monitor: { poll: 1s, limits: { detection: 2s } }
  recovery: { stops: all }
phases: { chaos: 10s }
script:
  - at: 1500ms
    report: { partitions: [P1], times: 2 }
expect:
  sometimes: [recovery-completed]
  observed:
    - { at: 2500ms, status-changed: { partition: P1, to: failed } }
    - { at: 2725ms, status-changed: { partition: P1, to: healthy } }
    - { at: 2s, health-sampled: { level: degraded, suspected: 1 } }
    - { at: 3s, health-sampled: { level: healthy } }
    - { count: 3, health-sampled: {} }
    - { count: 0, alert-fired: {} }
thresholds:
  alerts: ["=0"]
  alerts.raised: ["=0"]
  unhealthy.duration: ["count=1", "max=1s"]
