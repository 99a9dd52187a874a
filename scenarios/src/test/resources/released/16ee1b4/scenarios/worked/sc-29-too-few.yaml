apiVersion: faultline/v2
name: sc-29-too-few
about: four of seven members are down, so the committee cannot decide, and its time runs out
topology: { partitions: 7 }
protocol:
  detector: { kind: views, round: 0ms }
  leadership: { kind: view-order, committee: { size: 7, timeout: 5s } }
phases: { chaos: 8s }
faults:
  - at: 500ms
    crash: { nodes: [n0, n1, n2, n3] }
script:
  - at: 1s
    propose: { by: n4 }
expect:
  sometimes: ["quorum-loss{permanent}"]
  observed:
    - { at: 6s, proposal-decided: { node: n4, outcome: timed-out, votes: 3 } }
