# museum/kubernetes-evictions, but nothing is evicted while most nodes appear unhealthy.
apiVersion: faultline/v2
name: kubernetes-evictions-fixed
about: no pods are evicted while most nodes appear to be down
topology: { partitions: 12, startJitter: 0s..10s, network: { latency: 1ms..5ms }, inStep: true }
protocol:
  preset: kubernetes
  detector: { kind: heartbeat-timeout, suspect: 40s, failure: 340s }
  recovery: { brakes: { alive: 45% }, stops: all }
phases: { chaos: 12m, quiet: 2m }
faults:
  - during: 1m..10m
    message-loss: { chance: 100%, messages: [heartbeat] }
observe: { messages: false }
expect:
  tolerates: [no-false-failure, no-premature-escalation, quorum-in-truth]
thresholds:
  successes: ["<=3"]
