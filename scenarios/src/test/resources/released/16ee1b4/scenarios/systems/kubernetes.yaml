apiVersion: faultline/v2
name: kubernetes
about: pods on nodes of Kubernetes, which are moved when their node was unreachable for five minutes
topology:
  partitions: 30
  nodes: 10
  zones: 3
  network: { latency: 300us..1ms }
protocol:
  preset: kubernetes
  recovery: { phases: { redistributing: 10s..30s }, maxConcurrent: 30 }
workload: { rate: 1/s, service: 2ms }
phases: { warmup: 30s, chaos: 16m, quiet: 1m }
faults:
  - during: 30s..4m # a machine is lost
    crash: { nodes: [n4] }
  - during: 5m..13m
    zone-outage: { zones: [z2] }
  - during: 14m..16m # a slow night
    flapping: { nodes: { mode: all }, down: 1500ms, up: 15s, by: pause }
expect:
  always: [no-false-failure]
  eventually: [{ all-healthy: { within: auto } }]
thresholds: { detection.latency: ["min>300s", "max<360s"] }
observe: { messages: false }
