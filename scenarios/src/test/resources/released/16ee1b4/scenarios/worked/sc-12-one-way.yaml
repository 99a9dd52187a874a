apiVersion: faultline/v2
name: sc-12-one-way
about: messages are lost in one direction only, so one side suspects the other, but not the reverse
topology: { partitions: 5 }
protocol:
  handlers: { A: n0, B: n3 }
phases: { chaos: 10s }
faults:
  - during: 1s..9s
    network-split: { groups: [[n0, n1, n2, coordinator], [n3, n4]], oneWay: true }
script:
  - at: 3s
    suspect: { partitions: [P3, P4], by: A }
expect:
  observed:
    - { count: 2, by: A, view-changed: { to: suspected } }
    - { count: 0, by: B, view-changed: {} }
    - { at: 1s, partition-down: { partition: P3, cause: cut-off } }
thresholds:
  dual.primary: ["count=0"]
  view.disagreement: ["=1"]
