apiVersion: faultline/v2
name: redis-cluster
about: Redis Cluster masters whose replicas take over when a majority of masters cannot reach them
topology:
  partitions: 30
  nodes: 10
  zones: 3
  buckets: { count: 30, replicas: 1, apart: zone }
  network: { latency: 300us..1ms }
protocol:
  preset: redis-cluster
  recovery: { strategy: { kind: failover, promote: 500ms..1s }, maxConcurrent: 30 }
workload: { rate: 1/s, service: 2ms }
phases: { warmup: 30s, chaos: 8m, quiet: 1m }
faults:
  - during: 30s..2m # a machine is lost
    crash: { nodes: [n4] }
  - during: 3m..5m
    zone-outage: { zones: [z2] }
  - during: 6m..8m # a period of slowness
    flapping: { nodes: { mode: all }, down: 1500ms, up: 10s..30s, by: pause }
expect:
  always: [no-false-failure]
  eventually: [{ all-healthy: { within: auto } }]
thresholds: { orphaned.time: ["max<32s"] }
observe: { messages: false }
