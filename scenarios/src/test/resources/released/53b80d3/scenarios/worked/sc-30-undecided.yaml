apiVersion: faultline/v2
name: sc-30-undecided
about: an owner crashes before deciding a handover and keeps the bucket after the restart
topology: { partitions: 2, network: { latency: 20ms }, buckets: { count: 2, replicas: 0 } }
protocol: { migration: {} }
phases: { chaos: 2s }
faults:
  - during: 30ms..1s
    crash: { nodes: [n0] }
script:
  - { at: 0s, migrate: { bucket: 0, from: P0, to: P1 } }
expect:
  observed:
    - { at: 1s, migration-aborted: { cause: crash } }
    - { at: 1020ms, migration-settled: { partition: P1, outcome: aborted, in-doubt: 1s } }
    - { at: 1s, bucket-taken: { bucket: 0, partition: P0 } }
    - { count: 0, bucket-taken: { partition: P1 } }
