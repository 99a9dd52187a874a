apiVersion: faultline/v2
name: sc-14-repeated
about: a request that comes again is not carried out again
topology: { partitions: 2, network: { latency: 20ms }, buckets: { count: 2, replicas: 0 } }
protocol: { migration: {} }
phases: { chaos: 1s }
script:
  - { at: 0s, migrate: { bucket: 0, from: P0, to: P1 } }
  - { at: 200ms, migrate: { bucket: 0, from: P0, to: P1 } }
  - { at: 400ms, migrate: { bucket: 0, from: P0, to: P1 } }
expect:
  observed:
    - { at: 80ms, migration-finished: {} }
    - { at: 200ms, migration-refused: { cause: already-applied } }
    - { at: 400ms, migration-refused: { cause: already-applied } }
    - { count: 1, migration-begun: {} }
