apiVersion: faultline/v2
name: killed-while-busy
about: the health check of a slow node waits behind its requests, so the node is killed again and again
topology: { partitions: 3, network: { latency: 1ms } }
protocol:
  healthChecks: { path: queue, restart: 20s }
workload: { rate: 100/s, service: 5ms }
phases: { warmup: 10s, chaos: 2m }
faults:
  - during: 10s..90s
    slow-node: { nodes: [n1], factor: 10 }
expect:
  never: [self-inflicted-outage]
