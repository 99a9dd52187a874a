# Heartbeats of all nodes are lost on the way to the API server. All nodes are well, and so are their pods. The
# incident is told by './faultline museum show kubernetes-evictions'.
apiVersion: faultline/v2
name: kubernetes-evictions
about: no node reaches the API server, and pods of healthy nodes are evicted, one node after the other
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
