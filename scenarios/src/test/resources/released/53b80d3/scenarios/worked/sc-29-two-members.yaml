apiVersion: faultline/v2
name: sc-29-two-members
about: with two members, one vote decides, even a dishonest one
topology: { partitions: 2 }
protocol:
  detector: { kind: views, round: 0ms }
  leadership: { kind: view-order, committee: { size: 7, timeout: 5s } }
phases: { chaos: 8s }
faults:
  - at: 0s
    lying-votes: { nodes: [n0] }
script:
  - at: 1s
    propose: { by: n1 }
expect:
  observed:
    - { count: 1, proposal-decided: { outcome: rejected, votes: 1 } }
