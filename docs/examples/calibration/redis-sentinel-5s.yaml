apiVersion: faultline/v2
name: redis-sentinel-5s
about: a master of Redis stands still which sentinels watch
topology: { partitions: 4, network: { latency: 50us..150us } }
protocol: { preset: { kind: redis-sentinel, down-after-milliseconds: 5000 } }
phases: { warmup: 10s, chaos: 30s }
faults:
  - at: 1s
    jitter: 0ms..2s
    pause: { nodes: { mode: one } }
observe: { messages: false }
thresholds: { detection.latency: ["max<10m"] }
