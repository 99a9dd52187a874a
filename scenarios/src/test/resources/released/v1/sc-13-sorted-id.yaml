apiVersion: faultline/v1
name: sc-13-sorted-id
about: members that go by one view know its leader without asking anybody; when that leaves, the next one tells all others what runs where
topology: { partitions: 3 }
protocol:
  detector: { kind: views, round: 0ms, stability: 300ms }
  leadership: { kind: view-order, order: sorted-id, registry: {} }
phases: { chaos: 3s }
script:
  - at: 1s
    change-view: { left: [n0] }
  - at: 1200ms
    change-view: { left: [n0], joined: [n0] }
  - at: 1800ms
    change-view: { left: [n0, n1, n2] }
expect:
  tolerates: [no-false-failure]
  observed:
    - { at: 0s, leader-elected: { node: n0, term: 1 } }
    - { at: 0s, leader-followed: { node: n1, leader: n0 } }
    - { at: 0s, leader-followed: { node: n2, leader: n0 } }
    - { at: 1s, leader-elected: { node: n1, term: 2 } }
    - { at: 1s, leader-followed: { node: n2, leader: n1, term: 2 } }
    - { at: 1s, process-unregistered: { node: n1, process: n0 } }
    - { at: 1s, process-unregistered: { node: n2, process: n0 } }
    - { at: 1s, topology-broadcast: { node: n1, units: 2 } }
    - { count: 0, between: 1s..1499ms, view-stable: {} }
    - { at: 1500ms, view-stable: { node: n1, view: 3 } }
    - { at: 1800ms, leader-stepped-down: {} }
    - { count: 0, between: 1800ms..3s, leader-elected: {} }
