apiVersion: faultline/v2
name: sc-30-decided
about: an owner crashes after its decision, and repeats it when it is back
topology: { partitions: 2, network: { latency: 20ms }, buckets: { count: 2, replicas: 0 } }
protocol: { migration: {} }
phases: { chaos: 2s }
faults:
  - during: 50ms..1s
    crash: { nodes: [n0] }
script:
  - { at: 0s, migrate: { bucket: 0, from: P0, to: P1 } }
expect:
  observed:
    - { at: 40ms, migration-committed: {} }
    - { at: 60ms, bucket-taken: { partition: P1 } }
    - { at: 1020ms, commit-repeated: { partition: P1 } }
    - { at: 1040ms, migration-finished: {} }
    - { count: 0, bucket-taken: { bucket: 0, partition: P0 } }
