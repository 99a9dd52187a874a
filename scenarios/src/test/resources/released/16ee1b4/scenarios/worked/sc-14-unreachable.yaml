apiVersion: faultline/v2
name: sc-14-unreachable
about: the other partition cannot be reached at first; a later attempt succeeds
topology: { partitions: 2, network: { latency: 20ms }, buckets: { count: 2, replicas: 0 } }
protocol: { migration: {} }
phases: { chaos: 1s }
faults:
  - during: 0s..500ms
    network-split: { groups: [[n0]] }
script:
  - { at: 0s, migrate: { bucket: 0, from: P0, to: P1 } }
  - { at: 600ms, migrate: { bucket: 0, from: P0, to: P1 } }
expect:
  observed:
    - { at: 100ms, migration-aborted: { cause: timeout } }
    - { at: 680ms, migration-finished: { took: 80ms } }
    - { count: 1, bucket-released: {} }
