apiVersion: faultline/v2
name: sc-19-synchronous
about: with synchronous replication, a failover loses no writes
topology: { partitions: 3, network: { latency: 0ms }, buckets: { count: 3 }, inStep: true }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 5s, suspect: 9s, failure: 14s, check: 5s }
  recovery: { strategy: { kind: failover, awaitsReturn: true }, stops: all, starts: any }
phases: { chaos: 150s }
faults:
  - at: 102s
    crash: { partitions: [P0] }
expect:
  always: [no-write-lost]
  sometimes: [recovery-completed]
thresholds:
  orphaned.time: ["max=18s", "count=1"]
  writes.lost: ["count=0"]
