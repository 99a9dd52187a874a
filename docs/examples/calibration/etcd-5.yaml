apiVersion: faultline/v2
name: etcd-5
about: the leader of five members of etcd is killed
topology: { partitions: 5, network: { latency: 50us..150us } }
protocol: { preset: etcd }
phases: { warmup: 10s, chaos: 20s }
faults:
  - at: 1s
    jitter: 0ms..1s
    crash: { nodes: { role: coordinator } }
observe: { messages: false }
thresholds: { "leaderless.duration{during:chaos}": ["max<10m"] }
