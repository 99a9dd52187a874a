apiVersion: faultline/v2
name: sc-20-three-lost
about: three consecutive heartbeats are lost without suspicion, because the next one arrives just in time
topology: { partitions: 3, network: { latency: 0ms }, inStep: true }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s, check: 100ms }
phases: { chaos: 8s }
faults:
  - during: 1200ms..2700ms
    message-loss: { messages: [heartbeat], from: [n1] }
expect:
  sometimes: [message-lost]
  never: [partition-suspected]
  observed:
    - { count: 3, message-dropped: { message: heartbeat, from: n1 } }
    - { count: 0, status-changed: {} }
thresholds:
  false.suspicions: ["=0"]
