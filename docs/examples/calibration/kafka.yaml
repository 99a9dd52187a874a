apiVersion: faultline/v2
name: kafka
about: one of three brokers of Kafka stands still
topology: { partitions: 3, network: { latency: 50us..150us } }
protocol: { preset: kafka-brokers }
phases: { warmup: 20s, chaos: 30s }
faults:
  - at: 1s
    jitter: 0ms..9s
    crash: { nodes: { mode: one } }
observe: { messages: false }
thresholds: { detection.latency: ["max<10m"] }
