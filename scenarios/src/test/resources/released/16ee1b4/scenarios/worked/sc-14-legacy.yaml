apiVersion: faultline/v2
name: sc-14-legacy
about: an owner that hands a bucket over without waiting for an answer needs half as long
topology: { partitions: 2, network: { latency: 20ms }, buckets: { count: 2, replicas: 0 } }
protocol: { migration: { policy: restore-on-timeout } }
phases: { chaos: 1s }
script:
  - { at: 0s, migrate: { bucket: 0, from: P0, to: P1 } }
expect:
  observed:
    - { at: 0s, bucket-released: { partition: P0 } }
    - { at: 20ms, bucket-taken: { partition: P1 } }
    - { at: 40ms, migration-finished: { took: 40ms } }
    - { count: 1, bucket-taken: {} }
