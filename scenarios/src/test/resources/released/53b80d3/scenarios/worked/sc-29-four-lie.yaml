apiVersion: faultline/v2
name: sc-29-four-lie
about: four of seven members vote dishonestly and determine the decision
topology: { partitions: 7 }
protocol:
  detector: { kind: views, round: 0ms }
  leadership: { kind: view-order, committee: { size: 7, timeout: 5s } }
phases: { chaos: 8s }
faults:
  - at: 0s
    lying-votes: { nodes: [n0, n1, n2, n3] }
script:
  - at: 1s
    propose: { by: n4, sound: true }
expect:
  observed:
    - { at: 1s, proposal-decided: { node: n4, outcome: rejected } }
