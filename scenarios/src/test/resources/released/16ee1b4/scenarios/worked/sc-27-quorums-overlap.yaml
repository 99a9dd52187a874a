apiVersion: faultline/v2
name: sc-27-quorums-overlap
about: one of the two replicas that confirmed a write is lost, and a quorum still has the write
topology:
  partitions: 4
  regions: [a, b, c, home]
  coordinator: home
  network: { latency: 10ms, roundTrips: { home: { a: 20ms, b: 40ms, c: 100ms } } }
protocol: { replication: { keys: 1 } }
phases: { chaos: 6s }
faults:
  - { during: 0s..2s, crash: { partitions: [P2] } }
  - { at: 3s, wipe: { nodes: [n0] } }
script:
  - { at: 1s, write-key: { key: 0 } }
  - { at: 4s, read-key: { key: 0 } }
expect:
  always: [no-stale-read]
  observed:
    - { at: 4100ms, key-read: { key: 0, version: 1, missed: 0 } }
thresholds:
  reads.stale: ["=0"]
