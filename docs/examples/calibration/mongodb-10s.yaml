apiVersion: faultline/v2
name: mongodb-10s
about: the primary of an idle replica set of MongoDB is killed
topology: { partitions: 3, network: { latency: 50us..150us } }
protocol: { preset: mongodb }
phases: { warmup: 60s, chaos: 60s }
faults:
  - at: 1s
    jitter: 0ms..4s
    crash: { nodes: { role: coordinator } }
observe: { messages: false }
thresholds: { "leaderless.duration{during:chaos}": ["max<10m"] }
