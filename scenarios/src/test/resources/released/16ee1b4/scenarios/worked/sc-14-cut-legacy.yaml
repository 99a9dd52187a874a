apiVersion: faultline/v2
name: sc-14-cut-legacy
about: the answer is lost, so the owner takes the bucket back, which has two owners from then on
topology: { partitions: 2, network: { latency: 20ms }, buckets: { count: 2, replicas: 0 } }
protocol: { migration: { policy: restore-on-timeout } }
phases: { chaos: 1s }
faults:
  - during: 30ms..500ms
    network-split: { groups: [[n0]] }
script:
  - { at: 0s, migrate: { bucket: 0, from: P0, to: P1 } }
expect:
  breaks: [no-stale-serving, one-outcome-a-migration]
  observed:
    - { at: 20ms, bucket-taken: { partition: P1 } }
    - { at: 100ms, bucket-taken: { partition: P0, epoch: 1 } }
    - { count: 0, bucket-lost: {} }
