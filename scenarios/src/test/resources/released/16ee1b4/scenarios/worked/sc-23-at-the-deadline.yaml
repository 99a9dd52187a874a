apiVersion: faultline/v2
name: sc-23-at-the-deadline
about: an arrival at the exact deadline of the barrier is in time
topology: { partitions: 3 }
protocol:
  suspicion: { policy: counting }
  barrier: { timeout: 5s }
phases: { chaos: 20s }
script:
  - at: 0s
    arrive: { partitions: [P0, P1] }
  - at: 5s
    arrive: { partitions: [P2] }
expect:
  never: [round-broken, partition-suspected]
  observed:
    - { at: 0s, round-opened: { round: 1, expected: 3 } }
    - { at: 5s, round-completed: { round: 1, took: 5s, last: P2 } }
    - { count: 0, reported: {} }
