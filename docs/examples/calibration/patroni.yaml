apiVersion: faultline/v2
name: patroni
about: the machine of the leader of three nodes with Patroni is lost
topology: { partitions: 3, network: { latency: 50us..150us } }
protocol: { preset: patroni }
phases: { warmup: 60s, chaos: 100s }
faults:
  - at: 1s
    jitter: 0ms..10s
    crash: { nodes: { role: coordinator } }
observe: { messages: false }
thresholds: { "leaderless.duration{during:chaos}": ["max<10m"] }
