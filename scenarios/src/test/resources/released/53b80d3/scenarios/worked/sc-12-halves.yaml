apiVersion: faultline/v2
name: sc-12-halves
about: six shards are split into two halves, neither of which is a quorum, so no client is served
topology: { partitions: 6 }
protocol:
  handlers: { A: n0, B: n3 }
phases: { chaos: 10s }
faults:
  - during: 1s..9s
    network-split: { groups: [[n0, n1, n2, coordinator], [n3, n4, n5]] }
script:
  - at: 3s
    suspect: { partitions: [P3, P4, P5], by: A }
  - at: 3s
    suspect: { partitions: [P0, P1, P2], by: B }
  - at: 6s
    confirm: { partitions: [P3, P4, P5], by: A }
  - at: 6s
    confirm: { partitions: [P0, P1, P2], by: B }
expect:
  never: [partition-suspected]
  observed:
    - { at: 1s, handlers-parted: { one: A, other: B } }
    - { at: 9s, handlers-met: { one: A, other: B } }
    - { at: 3s, by: A, view-quorum-lost: { active: 3, total: 6 } }
    - { at: 3s, by: B, view-quorum-lost: { active: 3, total: 6 } }
    - { count: 6, at: 6s, view-judged: { state: 3 } }
    - { count: 0, view-quorum-restored: {} }
thresholds:
  dual.primary: ["count=0"]
  conflicting.recoveries: ["=0"]
