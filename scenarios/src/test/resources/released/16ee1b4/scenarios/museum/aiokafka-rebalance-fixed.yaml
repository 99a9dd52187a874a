# museum/aiokafka-rebalance, but a consumer may take ten minutes between two polls.
apiVersion: faultline/v2
name: aiokafka-rebalance-fixed
about: a consumer may take ten minutes for a message, so a message of seven minutes causes no rebalance
params: { poll: 10m }
topology: { partitions: 4, startJitter: 0s..10s, network: { latency: 1ms..5ms }, inStep: true }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 3s, suspect: $poll, failure: $poll }
  quorum: ungated
workload: { rate: 1/m, service: 20s, discipline: queue }
phases: { warmup: 5m, chaos: 10m, quiet: 80m }
faults:
  - at: 1m
    slow-node: { nodes: [n1], factor: 21 }
observe: { messages: false }
expect:
  tolerates: [no-false-failure, live-owners, redistribution-at-rest]
  never: [recovery-livelock]
