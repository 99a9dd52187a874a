apiVersion: faultline/v2
name: sc-19-cooldown
about: the promoted standby crashes too, and the next one takes over only five minutes after the first promotion
topology: { partitions: 3, network: { latency: 0ms }, buckets: { count: 3 }, inStep: true }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 5s, suspect: 9s, failure: 14s, check: 5s }
  recovery: { strategy: { kind: failover, awaitsReturn: true }, stops: all, starts: any }
phases: { chaos: 450s }
faults:
  - at: 102s
    crash: { partitions: [P0] }
  - at: 202s
    crash: { partitions: [P1] }
expect:
  sometimes: [recovery-completed]
  observed:
    - { at: 120s, bucket-taken: { bucket: 0, partition: P1 } }
    - { at: 215s, recovery-held-back: { partition: P1, brake: cooldown } }
    - { at: 425s, bucket-taken: { bucket: 0 } }
thresholds:
  orphaned.time: ["max=223s"]
