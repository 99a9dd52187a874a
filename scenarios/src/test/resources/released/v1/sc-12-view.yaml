apiVersion: faultline/v1
name: sc-12-view
about: the same split, but whoever has failed is counted no longer, and both sides take themselves for the quorum
topology: { partitions: 5 }
protocol:
  census: { denominator: view }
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
  breaks: [no-split-brain] # this is what a quorum of the view leads to
  never: [partition-suspected]
  observed:
    - { at: 1s, handlers-parted: { one: A, other: B } }
    - { at: 9s, handlers-met: { one: A, other: B } }
    - { at: 6s, by: A, view-judged: { partition: P3, state: 1, active: 3, total: 4 } }
    - { at: 6s, by: A, view-judged: { partition: P4, state: 1, active: 3, total: 3 } }
    - { at: 6s, by: B, view-judged: { partition: P0, state: 3, active: 2, total: 4 } }
    - { at: 6s, by: B, view-judged: { partition: P1, state: 1, active: 2, total: 3 } }
    - { at: 6s, by: B, view-judged: { partition: P2, state: 1, active: 2, total: 2 } }
    - { at: 6s, by: B, view-quorum-restored: { active: 2, total: 3 } }
thresholds:
  dual.primary: ["count=1", "max=3s"]
  conflicting.recoveries: ["=4"]
  view.disagreement: ["=1"]
