apiVersion: faultline/v2
name: redis-sentinel-500ms
about: the same with down-after-milliseconds 500
topology: { partitions: 4, network: { latency: 50us..150us } }
protocol: { preset: { kind: redis-sentinel, down-after-milliseconds: 500 } }
phases: { warmup: 10s, chaos: 30s }
faults:
  - at: 1s
    jitter: 0ms..2s
    pause: { nodes: { mode: one } }
observe: { messages: false }
thresholds: { detection.latency: ["max<10m"] }
