apiVersion: faultline/v2
name: sc-27-one-answer
about: a read that takes the first response returns stale data from a replica that missed the last write
topology:
  partitions: 4
  regions: [a, b, c, home]
  coordinator: home
  network: { latency: 10ms, roundTrips: { home: { a: 20ms, b: 40ms, c: 100ms } } }
protocol: { replication: { keys: 1, read: one } }
phases: { chaos: 6s }
faults:
  - { during: 0s..2s, crash: { partitions: [P0] } }
script:
  - { at: 1s, write-key: { key: 0 } }
  - { at: 4s, read-key: { key: 0 } }
expect:
  breaks: [no-stale-read]
  observed:
    - { at: 4020ms, key-read: { key: 0, version: 0, missed: 1 } }
thresholds:
  reads.stale: ["=1"]
  read.staleness: ["max=2900ms"]
