apiVersion: faultline/v2
name: zookeeper-sessions
about: a client of ZooKeeper stands still
topology: { partitions: 8, network: { latency: 50us..150us } }
protocol: { preset: zookeeper-sessions }
phases: { warmup: 20s, chaos: 60s }
faults:
  - at: 1s
    jitter: 0ms..6s
    pause: { nodes: { mode: one } }
observe: { messages: false }
thresholds: { detection.latency: ["max<10m"] }
