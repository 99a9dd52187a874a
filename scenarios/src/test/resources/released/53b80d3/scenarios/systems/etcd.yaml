apiVersion: faultline/v2
name: etcd
about: shards whose leader is elected as in etcd
topology:
  partitions: 30
  nodes: 10
  zones: 3
  network: { latency: 300us..1ms }
protocol:
  preset: etcd
workload: { rate: 1/s, service: 2ms }
phases: { warmup: 30s, chaos: 8m, quiet: 1m }
faults:
  - during: 30s..2m # a machine is lost
    crash: { nodes: { role: coordinator } }
  - during: 3m..5m
    zone-outage: { zones: [z2] }
  - during: 6m..8m # a period of slowness
    flapping: { nodes: { mode: all }, down: 1500ms, up: 10s..30s, by: pause }
expect:
  never: [split-brain]
thresholds: { leaderless.duration: ["max<5s"], leader.changes: [">3"] }
observe: { messages: false }
