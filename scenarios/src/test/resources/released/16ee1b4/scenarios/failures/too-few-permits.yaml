apiVersion: faultline/v2
name: too-few-permits
about: a zone is lost, and its shards fail over one after the other, since there is one slot for recoveries
topology: { partitions: 12, zones: 3, buckets: { count: 12, replicas: 1, apart: zone } }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
  recovery: { strategy: { kind: failover, promote: 5s }, maxConcurrent: 1 }
phases: { chaos: 60s }
faults:
  - during: 5s..50s
    zone-outage: { zones: [z1] }
expect:
  never: [permit-shortage]
  sometimes: [partition-failed]
