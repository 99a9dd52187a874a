# Each instance is occasionally busy for about a second. At the end, one really crashes.
# For the incident, see './faultline museum show redis-sentinel'.
apiVersion: faultline/v2
name: redis-sentinel
about: half a second without a response triggers a failover, and healthy masters are busy for longer than that
params: { down: 500ms }
topology: { partitions: 3, buckets: { count: 3, replicas: 2, lag: 100ms }, network: { latency: 500us..2ms } }
protocol:
  preset: { kind: redis-sentinel, down-after-milliseconds: $down }
  recovery: { strategy: { kind: failover, promote: 500ms, cooldown: 0s, awaitsReturn: true }, stops: all, starts: any }
phases: { chaos: 1m, quiet: 30s }
faults:
  - every: 10s
    for: 800ms..1500ms
    within: 0s..50s
    pause: { nodes: { mode: one } }
  - at: 55s
    crash: { partitions: [P1] }
observe: { messages: false }
expect:
  always: [no-unnecessary-failure]
  tolerates: [no-write-lost, no-false-failure]
