apiVersion: faultline/v2
name: sc-23-first-arrival
about: the deadline counts from the first arrival, and only the missing partition is reported
topology: { partitions: 3 }
protocol:
  suspicion: { policy: counting }
  barrier: { timeout: 5s }
phases: { chaos: 20s }
script:
  - at: 0s
    arrive: { partitions: [P0] }
  - at: 4s
    arrive: { partitions: [P1] }
expect:
  never: [partition-failed]
  observed:
    - { at: 0s, round-opened: { round: 1, expected: 3 } }
    - { at: 5s, round-broken: { round: 1, missing: [P2] } }
    - { at: 5s, reported: { partition: P2, kind: barrier-timeout, consecutive: 1 } }
    - { at: 5s, status-changed: { partition: P2, to: suspected } }
    - { count: 1, round-broken: {} }
    - { count: 1, reported: {} }
