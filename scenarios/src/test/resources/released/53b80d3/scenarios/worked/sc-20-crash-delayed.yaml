apiVersion: faultline/v2
name: sc-20-crash-delayed
about: a constant network delay does not delay detection if it is shorter than the check interval
topology: { partitions: 3, network: { latency: 40ms }, inStep: true }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s, check: 100ms }
  recovery: { stops: all, starts: any }
phases: { chaos: 8s }
faults:
  - at: 1200ms
    crash: { partitions: [P1] }
expect:
  sometimes: [recovery-completed]
  observed:
    - { at: 3100ms, status-changed: { partition: P1, to: suspected, reason: heartbeat-miss } }
    - { at: 6100ms, status-changed: { partition: P1, to: failed, reason: heartbeat-miss } }
    - { count: 3, status-changed: {} }
thresholds:
  suspicion.latency: ["max=1900ms", "count=1"]
  detection.latency: ["max=4900ms", "count=1"]
  false.suspicions: ["=0"]
