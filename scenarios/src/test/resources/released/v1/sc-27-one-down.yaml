apiVersion: faultline/v1
name: sc-27-one-down
about: of three replicas one is down, and writes and reads of a quorum wait for the other two
topology:
  partitions: 4
  regions: [a, b, c, home]
  coordinator: home
  network: { latency: 10ms, roundTrips: { home: { a: 20ms, b: 40ms, c: 100ms } } }
protocol: { replication: { keys: 1 } }
phases: { chaos: 3s }
faults:
  - { at: 0s, crash: { partitions: [P0] } }
script:
  - { at: 1s, write-key: { key: 0 } }
  - { at: 2s, read-key: { key: 0 } }
expect:
  observed:
    - { at: 1100ms, key-written: { key: 0, version: 1, latency: 100ms } }
    - { at: 2100ms, key-read: { key: 0, version: 1, missed: 0 } }
thresholds:
  write.latency: ["max=100ms", "count=1"]
  writes.failed: ["=0"]
  reads.failed: ["=0"]
