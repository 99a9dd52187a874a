apiVersion: faultline/v2
name: all-wait-for-one
about: one of thirty shards fails over, and the other 29 refuse all operations meanwhile
topology: { partitions: 30, buckets: { count: 30, replicas: 1 } }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
  recovery: { strategy: { kind: failover, promote: 5s }, stops: all, starts: crashed }
workload: { rate: 10/s, service: 2ms }
phases: { warmup: 5s, chaos: 30s }
faults:
  - at: 5s
    crash: { partitions: [P3] }
expect:
  never: [standstill]
  sometimes: [recovery-completed]
