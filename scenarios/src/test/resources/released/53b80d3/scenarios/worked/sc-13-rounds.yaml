apiVersion: faultline/v2
name: sc-13-rounds
about: a member crashes, its watchers accuse it one round later, and 700 ms after the crash it has left every view
topology: { partitions: 5 }
protocol:
  detector: { kind: views, round: 100ms }
  leadership: { kind: view-order }
  recovery: { stops: all, starts: any }
phases: { chaos: 5s }
faults:
  - at: 1s
    crash: { nodes: [n3] }
expect:
  observed:
    - { count: 0, between: 0s..1699ms, view-installed: {} }
    - { count: 4, at: 1700ms, view-installed: { view: 2, members: 4, left: [n3] } }
