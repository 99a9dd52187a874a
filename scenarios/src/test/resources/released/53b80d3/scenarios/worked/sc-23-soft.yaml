apiVersion: faultline/v2
name: sc-23-soft
about: a soft barrier continues without the missing shard one poll after its timeout, and reports nothing
topology: { partitions: 3 }
protocol:
  suspicion: { policy: counting }
  barrier: { timeout: 200ms, onDeadline: proceed, poll: 1ms }
phases: { chaos: 5s }
script:
  - at: 0s
    arrive: { partitions: [P0] }
  - at: 50ms
    arrive: { partitions: [P1] }
expect:
  never: [round-broken, partition-suspected]
  observed:
    - { at: 0s, round-opened: { round: 1, expected: 3 } }
    - { at: 201ms, round-went-on: { round: 1, missing: [P2] }, by: barrier }
    - { count: 1, round-went-on: {} }
    - { count: 0, reported: {} }
