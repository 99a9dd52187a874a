apiVersion: faultline/v2
name: sc-27-two-down
about: of three replicas two are down, so neither writes nor reads find a quorum
topology:
  partitions: 4
  regions: [a, b, c, home]
  coordinator: home
  network: { latency: 10ms, roundTrips: { home: { a: 20ms, b: 40ms, c: 100ms } } }
protocol: { replication: { keys: 1 } }
phases: { chaos: 4s }
faults:
  - { during: 0s..3500ms, crash: { partitions: [P0, P1] } }
script:
  - { at: 1s, write-key: { key: 0 } }
  - { at: 2s, read-key: { key: 0 } }
expect:
  observed:
    - { at: 2s, write-failed: { key: 0, confirmed: 1, needed: 2 } }
    - { at: 3s, read-failed: { key: 0, answered: 1, needed: 2 } }
thresholds:
  writes.failed: ["=1"]
  reads.failed: ["=1"]
