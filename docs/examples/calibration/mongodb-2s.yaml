apiVersion: faultline/v2
name: mongodb-2s
about: the same with electionTimeoutMillis 2000
topology: { partitions: 3, network: { latency: 50us..150us } }
protocol: { preset: { kind: mongodb, electionTimeoutMillis: 2000 } }
phases: { warmup: 60s, chaos: 60s }
faults:
  - at: 1s
    jitter: 0ms..4s
    crash: { nodes: { role: coordinator } }
observe: { messages: false }
thresholds: { "leaderless.duration{during:chaos}": ["max<10m"] }
