# P2 arrives for round 1 at 300 ms, when the others are in round 2. It arrives for round 2 at 400 ms, and at 450 ms it
# is the first in round 3.
apiVersion: faultline/v2
name: sc-23-soft-ahead
about: shards that are ahead count as arrived, so a late shard need not wait and an early one need not arrive again
topology: { partitions: 3 }
protocol:
  suspicion: { policy: counting }
  barrier: { timeout: 200ms, onDeadline: proceed, poll: 1ms }
phases: { chaos: 5s }
script:
  - at: 0s
    arrive: { partitions: [P0, P1] }
  - at: 250ms
    arrive: { partitions: [P0, P1] }
  - at: 300ms
    arrive: { partitions: [P2] }
  - at: 400ms
    arrive: { partitions: [P2] }
  - at: 450ms
    arrive: { partitions: [P2] }
  - at: 500ms
    arrive: { partitions: [P0, P1] }
expect:
  never: [round-broken, partition-suspected]
  observed:
    - { at: 201ms, round-went-on: { round: 1, missing: [P2] } }
    - { at: 250ms, round-opened: { round: 2, expected: 3 } }
    - { between: 300ms..399ms, count: 0, round-completed: {} }
    - { at: 400ms, round-completed: { round: 2, took: 150ms, last: P2 } }
    - { at: 450ms, round-opened: { round: 3 } }
    - { at: 500ms, round-completed: { round: 3, took: 50ms, last: P1 } }
    - { count: 1, round-went-on: {} }
    - { count: 2, round-completed: {} }
