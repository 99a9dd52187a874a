apiVersion: faultline/v2
name: sc-24-cycle
about: two partitions depend on each other, and when one comes back each of them joins again once
topology: { partitions: 5 }
protocol:
  suspicion: { policy: counting }
  dependencies: { of: { P0: [P1], P1: [P0] } }
  recovery: { stops: all }
phases: { chaos: 5s }
script:
  - at: 0s
    report: { partitions: [P0], times: 2 }
expect:
  sometimes: [recovery-completed]
  observed:
    - { at: 225ms, rejoin-asked: { root: P0, partition: P0, level: 0 } }
    - { at: 225ms, rejoin-asked: { root: P0, partition: P1, level: 1 } }
    - { count: 2, rejoin-asked: {} }
    - { count: 2, rejoined: {} }
thresholds:
  rejoins: ["=2"]
