# Heartbeats from all nodes to the API server are lost. All nodes and their pods are healthy.
# For the incident, see './faultline museum show kubernetes-evictions'.
apiVersion: faultline/v2
name: kubernetes-evictions
about: no node can reach the API server, and the pods of healthy nodes are evicted one node at a time
topology: { partitions: 12, startJitter: 0s..10s, network: { latency: 1ms..5ms }, inStep: true }
protocol:
  preset: kubernetes
  detector: { kind: heartbeat-timeout, suspect: 40s, failure: 340s }
  recovery: { stops: all }
phases: { chaos: 12m, quiet: 2m }
faults:
  - during: 1m..10m
    message-loss: { chance: 100%, messages: [heartbeat] }
observe: { messages: false }
expect:
  tolerates: [no-false-failure, no-premature-escalation, quorum-in-truth]
thresholds:
  successes: ["<=3"]
