apiVersion: faultline/v2
name: sc-20-four-lost
about: four heartbeats in a row are lost, so a partition is suspected although nothing is wrong with it
topology: { partitions: 3, network: { latency: 0ms }, inStep: true }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s, check: 100ms }
phases: { chaos: 8s }
faults:
  - during: 1200ms..3200ms
    message-loss: { messages: [heartbeat], from: [n1] }
expect:
  sometimes: [suspicion-withdrawn]
  never: [partition-failed]
  observed:
    - { count: 4, message-dropped: { message: heartbeat, from: n1 } }
    - { at: 3100ms, status-changed: { partition: P1, to: suspected } }
    - { at: 3500ms, status-changed: { partition: P1, to: healthy, reason: false-alarm } }
    - { count: 2, status-changed: {} }
thresholds:
  false.suspicions: ["=1"]
