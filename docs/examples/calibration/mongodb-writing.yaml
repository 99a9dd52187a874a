apiVersion: faultline/v2
name: mongodb-writing
about: the same while clients write, each of whose writes is a sign of life
topology: { partitions: 3, network: { latency: 50us..150us } }
protocol: { preset: { kind: mongodb, heartbeatIntervalMillis: 50ms } }
phases: { warmup: 60s, chaos: 60s }
faults:
  - at: 1s
    jitter: 0ms..4s
    crash: { nodes: { role: coordinator } }
observe: { messages: false }
thresholds: { "leaderless.duration{during:chaos}": ["max<10m"] }
