apiVersion: faultline/v2
name: killed-while-busy
about: a slow node's health checks queue behind its requests, so the node is killed repeatedly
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
