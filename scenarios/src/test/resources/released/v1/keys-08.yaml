apiVersion: faultline/v1
name: keys-08
topology: { partitions: 2, network: { latency: 20ms }, buckets: { count: 2, replicas: 0, apart: rack } }
protocol: { migration: { policy: presumed-abort, every: 80ms..120ms } }
phases: { chaos: 1s }
script: [{ at: 0s, migrate: { bucket: 0, from: P0, to: P1 } }]
expect:
  observed:
    - { at: 20ms, migration-promised: { partition: P1 } }
    - { at: 40ms, migration-committed: {} }
    - { at: 40ms, bucket-released: { partition: P0 } }
    - { at: 60ms, bucket-taken: { partition: P1, epoch: 2 } }
    - { at: 80ms, migration-finished: { took: 80ms } }
    - { count: 1, bucket-taken: {} }
  eventually: [{ buckets-served: { within: auto } }]
