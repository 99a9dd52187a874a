apiVersion: faultline/v2
name: redis-cluster-10s
about: the same with a cluster-node-timeout of 10 s
topology: { partitions: 3, network: { latency: 50us..150us } }
protocol: { preset: { kind: redis-cluster, cluster-node-timeout: 10s } }
phases: { warmup: 60s, chaos: 60s }
faults:
  - at: 1s
    jitter: 0ms..10s
    crash: { nodes: { mode: one } }
observe: { messages: false }
thresholds: { detection.latency: ["max<10m"] }
