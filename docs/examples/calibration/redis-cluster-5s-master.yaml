apiVersion: faultline/v2
name: redis-cluster-5s-master
about: a replica takes over from a master of a Redis Cluster, after the delay that Redis gives its election
topology: { partitions: 3, network: { latency: 50us..150us }, buckets: { count: 3 } }
protocol:
  preset: { kind: redis-cluster, cluster-node-timeout: 5s }
  recovery: { strategy: { kind: failover, promote: 500ms..1100ms } }
phases: { warmup: 60s, chaos: 60s }
faults:
  - at: 1s
    jitter: 0ms..10s
    crash: { nodes: { mode: one } }
observe: { messages: false }
thresholds: { orphaned.time: ["max<10m"] }
