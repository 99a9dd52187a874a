# P2 comes for the first round at 300 ms, when the others are in the second, for which it comes at 400 ms;
# at 450 ms it is the first in the third.
apiVersion: faultline/v1
name: sc-23-soft-ahead
about: whoever is ahead counts, so a straggler finds the others ahead and need not wait, and who comes early need not come again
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
