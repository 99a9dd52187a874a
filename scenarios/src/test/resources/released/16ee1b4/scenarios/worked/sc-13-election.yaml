apiVersion: faultline/v2
name: sc-13-election
about: a leader is lost 300 ms after its election, when there may be no other; then nobody leads until something is registered
topology: { partitions: 3 }
protocol:
  detector: { kind: views, round: 0ms }
  leadership: { kind: view-order, order: election, pause: 500ms, registry: { registers: nothing } }
  recovery: { stops: all }
phases: { chaos: 5s }
script:
  - at: 1s
    change-view: { left: [n0] }
  - at: 1300ms
    change-view: { left: [n1] }
  - at: 4s
    register: { node: n2, units: [a] }
expect:
  tolerates: [no-false-failure]
  observed:
    - { at: 0s, leader-elected: { node: n0 } }
    - { at: 1s, leader-elected: { node: n1 } }
    - { at: 1300ms, leader-stepped-down: { node: n1 } }
    - { count: 0, between: 1300ms..3999ms, leader-elected: {} }
    - { at: 4s, leader-elected: { node: n2 } }
