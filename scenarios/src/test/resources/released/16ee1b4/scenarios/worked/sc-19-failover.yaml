apiVersion: faultline/v2
name: sc-19-failover
about: a standby serves 18 s after the crash of an owner, without what was written in the last two seconds
topology: { partitions: 3, network: { latency: 0ms }, buckets: { count: 3, lag: 2s }, inStep: true }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 5s, suspect: 9s, failure: 14s, check: 5s }
  recovery: { strategy: { kind: failover, awaitsReturn: true }, stops: all, starts: any }
phases: { chaos: 150s }
faults:
  - at: 102s
    crash: { partitions: [P0] }
expect:
  breaks: [no-write-lost]
  sometimes: [recovery-completed]
  observed:
    - { at: 115s, status-changed: { partition: P0, to: failed } }
    - { at: 120s, bucket-taken: { bucket: 0, partition: P1, behind: 20s } }
thresholds:
  orphaned.time: ["max=18s", "count=1"]
  writes.lost: ["max=2s", "count=1"]
