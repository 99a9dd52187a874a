apiVersion: faultline/v1
name: sc-14-cut
about: the promise is lost, so the owner keeps the bucket, and the other partition is in doubt until it can ask
topology: { partitions: 2, network: { latency: 20ms }, buckets: { count: 2, replicas: 0 } }
protocol: { migration: {} }
phases: { chaos: 1s }
faults:
  - during: 30ms..500ms
    network-split: { groups: [[n0]] }
script:
  - { at: 0s, migrate: { bucket: 0, from: P0, to: P1 } }
expect:
  observed:
    - { at: 100ms, migration-aborted: { cause: timeout } }
    - { at: 560ms, migration-settled: { partition: P1, outcome: aborted, in-doubt: 540ms } }
    - { count: 0, bucket-released: {} }
    - { count: 0, bucket-taken: {} }
    - { count: 0, bucket-lost: {} }
    - { count: 4, message-dropped: { message: migration-inquiry } }
