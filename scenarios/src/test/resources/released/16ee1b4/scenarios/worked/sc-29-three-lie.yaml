apiVersion: faultline/v2
name: sc-29-three-lie
about: three of seven members vote against what they should, one of them four times; the committee decides as it should
topology: { partitions: 7 }
protocol:
  detector: { kind: views, round: 0ms }
  leadership: { kind: view-order, committee: { size: 7, timeout: 5s } }
phases: { chaos: 8s }
faults:
  - at: 0s
    lying-votes: { nodes: [n0, n1] }
  - at: 0s
    lying-votes: { nodes: [n2], times: 4 }
script:
  - at: 1s
    propose: { by: n4, sound: true }
  - at: 2s
    propose: { by: n4, sound: false }
expect:
  observed:
    - { at: 1s, proposal-decided: { node: n4, number: 1, outcome: approved } }
    - { at: 1s, proposal-decided: { node: n4, number: 1, outcome: done } }
    - { at: 2s, proposal-decided: { node: n4, number: 2, outcome: rejected } }
