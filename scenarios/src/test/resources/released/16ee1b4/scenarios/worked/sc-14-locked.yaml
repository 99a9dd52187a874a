apiVersion: faultline/v2
name: sc-14-locked
about: a second migration of a bucket finds it locked eleven times and gives up
topology: { partitions: 2, network: { latency: 20ms }, buckets: { count: 2, replicas: 0 } }
protocol: { migration: {} }
phases: { chaos: 1s }
script:
  - { at: 0s, migrate: { bucket: 0, from: P0, to: P1 } }
  - { at: 10ms, migrate: { bucket: 0, from: P0, to: P1 } }
expect:
  observed:
    - { at: 60ms, migration-refused: { cause: already-migrating } }
    - { at: 80ms, migration-finished: {} }
    - { count: 1, migration-begun: {} }
