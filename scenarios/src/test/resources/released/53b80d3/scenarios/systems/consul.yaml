apiVersion: faultline/v2
name: consul
about: shards whose replicas take over when Consul declares an agent failed
topology:
  partitions: 30
  nodes: 10
  zones: 3
  buckets: { count: 30, replicas: 1, apart: zone }
  network: { latency: 300us..1ms }
protocol:
  preset: consul
  recovery: { strategy: { kind: failover, promote: 2s }, maxConcurrent: 10 }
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
thresholds: { orphaned.time: ["max<15s"] }
observe: { messages: false }
