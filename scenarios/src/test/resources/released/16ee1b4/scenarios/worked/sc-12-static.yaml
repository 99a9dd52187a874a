apiVersion: faultline/v2
name: sc-12-static
about: two handlers on both sides of a split network count all five partitions, so only one of them finds a quorum
topology: { partitions: 5 }
protocol:
  handlers: { A: n0, B: n3 }
phases: { chaos: 10s }
faults:
  - during: 1s..9s
    network-split: { groups: [[n0, n1, n2, coordinator], [n3, n4]] }
script:
  - at: 3s
    suspect: { partitions: [P3, P4], by: A }
  - at: 3s
    suspect: { partitions: [P0, P1, P2], by: B }
  - at: 6s
    confirm: { partitions: [P3, P4], by: A }
  - at: 6s
    confirm: { partitions: [P0, P1, P2], by: B }
expect:
  never: [partition-suspected]
  observed:
    - { at: 1s, handlers-parted: { one: A, other: B } }
    - { at: 9s, handlers-met: { one: A, other: B } }
    - { at: 6s, by: A, view-judged: { partition: P3, state: 1, active: 3, total: 5 } }
    - { at: 6s, by: A, view-judged: { partition: P4, state: 1, active: 3, total: 5 } }
    - { count: 3, at: 6s, by: B, view-judged: { state: 3, active: 2, total: 5 } }
    - { at: 3s, by: B, view-quorum-lost: { active: 2, total: 5 } }
    - { count: 0, by: A, view-quorum-lost: {} }
thresholds:
  dual.primary: ["count=0"]
  conflicting.recoveries: ["=2"]
  view.disagreement: ["=1"]
