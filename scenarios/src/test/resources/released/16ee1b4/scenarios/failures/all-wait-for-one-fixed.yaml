apiVersion: faultline/v2
name: all-wait-for-one-fixed
about: one of thirty shards fails over, and the others go on
topology: { partitions: 30, buckets: { count: 30, replicas: 1 } }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
  recovery: { strategy: { kind: failover, promote: 5s }, stops: failed, starts: crashed }
workload: { rate: 10/s, service: 2ms }
phases: { warmup: 5s, chaos: 30s }
faults:
  - at: 5s
    crash: { partitions: [P3] }
expect:
  never: [standstill]
  sometimes: [recovery-completed]
