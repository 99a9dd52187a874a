apiVersion: faultline/v2
name: sc-25-detection
about: the slow-detection alert never clears after one slow detection
topology: { partitions: 5 }
protocol:
  suspicion: { policy: confirming, confirm: 1s }
  monitor: { poll: 1s }
  recovery: { stops: all }
phases: { chaos: 10s }
script:
  - at: 1500ms
    report: { partitions: [P1], times: 2 }
expect:
  sometimes: [recovery-completed]
  observed:
    - { at: 3s, alert-raised: { rule: detection-latency, reading: 1.000s > 0.500s } }
    - { count: 8, between: 3s..10s, alert-fired: { rule: detection-latency } }
    - { count: 8, alert-fired: {} }
    - { count: 0, alert-cleared: {} }
thresholds:
  alerts: ["=8"]
  alerts.raised: ["=1"]
