# The partitions are consumers of a group. One of them needs seven minutes for a message, polls for none meanwhile,
# and is thrown out of the group after five. When it is back, it begins anew. The incident is told by './faultline
# museum show aiokafka-rebalance'.
apiVersion: faultline/v2
name: aiokafka-rebalance
about: a message takes seven minutes, its consumer is removed after five, and the group rebalances for ever
params: { poll: 5m }
topology: { partitions: 4, startJitter: 0s..10s, network: { latency: 1ms..5ms }, inStep: true }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 3s, suspect: $poll, failure: $poll }
  quorum: ungated
  recovery: { stops: all }
workload: { rate: 1/m, service: 20s, discipline: queue }
phases: { warmup: 5m, chaos: 10m, quiet: 80m }
faults:
  - at: 1m
    slow-node: { nodes: [n1], factor: 21 }
observe: { messages: false }
expect:
  tolerates: [no-false-failure, live-owners, redistribution-at-rest]
  never: [recovery-livelock]
