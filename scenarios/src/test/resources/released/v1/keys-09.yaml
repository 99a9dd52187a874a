apiVersion: faultline/v1
name: keys-09
topology: { partitions: 3, network: { latency: 0ms }, buckets: { count: 3 } }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 5s, suspect: 9s, failure: 14s, check: 5s }
  recovery: { strategy: failover }
phases: { chaos: 450s }
faults: [{ at: 102s, crash: { partitions: [P0] } }, { at: 202s, crash: { partitions: [P1] } }]
expect:
  sometimes: [recovery-completed]
  observed:
    - { at: 120s, bucket-taken: { bucket: 0, partition: P1 } }
    - { at: 215s, recovery-held-back: { partition: P1, brake: cooldown } }
    - { at: 425s, bucket-taken: { bucket: 0 } }
    - { at: 120s, bucket-taken: { bucket: 0, partition: P1, behind: 20s } }
thresholds: { orphaned.time: [max=223s] }
