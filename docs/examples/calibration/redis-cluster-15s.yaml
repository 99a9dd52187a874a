apiVersion: faultline/v2
name: redis-cluster-15s
about: one of three masters of a Redis Cluster is killed
topology: { partitions: 3, network: { latency: 50us..150us } }
protocol: { preset: redis-cluster }
phases: { warmup: 60s, chaos: 60s }
faults:
  - at: 1s
    jitter: 0ms..10s
    crash: { nodes: { mode: one } }
observe: { messages: false }
thresholds: { detection.latency: ["max<10m"] }
