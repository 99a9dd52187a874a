apiVersion: faultline/v1
name: keys-06
topology: { partitions: 30, network: { latency: 1ms..5ms } }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
  leadership: { kind: lowest-id, presence: { heartbeat: 1s, timeout: 5s } }
phases: { chaos: 120s, quiet: 60s }
faults:
  - { at: 10s, crash: { nodes: [n0] } }
  - { during: 30s..32500ms, pause: { nodes: [n4] } }
  - { during: 45s..60s, message-loss: { chance: 30%, from: [n7] } }
  - { during: 70s..100s, cover-up: { nodes: [n2], partitions: [P9] } }
  - { at: 75s, crash: { nodes: [n9] } }
