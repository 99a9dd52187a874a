apiVersion: faultline/v2
name: sc-23-soft-exact
about: a soft barrier that does not poll continues at the exact time, but after arrivals of that instant
topology: { partitions: 3 }
protocol:
  suspicion: { policy: counting }
  barrier: { timeout: 200ms, onDeadline: proceed }
phases: { chaos: 5s }
script:
  - at: 0s
    arrive: { partitions: [P0, P1] }
  - at: 200ms
    arrive: { partitions: [P2] }
  - at: 300ms
    arrive: { partitions: [P0, P1] }
expect:
  never: [round-broken]
  observed:
    - { at: 200ms, round-completed: { round: 1, took: 200ms, last: P2 } }
    - { at: 300ms, round-opened: { round: 2 } }
    - { at: 500ms, round-went-on: { round: 2, missing: [P2] } }
    - { count: 1, round-completed: {} }
    - { count: 1, round-went-on: {} }
