apiVersion: faultline/v2
name: sc-14-there-and-back
about: a bucket that has returned to its owner can be handed over again immediately
topology: { partitions: 2, network: { latency: 20ms }, buckets: { count: 2, replicas: 0 } }
protocol: { migration: {} }
phases: { chaos: 1s }
script:
  - { at: 0s, migrate: { bucket: 0, from: P0, to: P1 } }
  - { at: 100ms, migrate: { bucket: 0, from: P1, to: P0 } }
  - { at: 200ms, migrate: { bucket: 0, from: P0, to: P1 } }
expect:
  observed:
    - { count: 3, migration-finished: { took: 80ms } }
    - { at: 260ms, bucket-taken: { partition: P1, epoch: 4 } }
    - { count: 0, migration-refused: {} }
