apiVersion: faultline/v1
name: keys-04
topology: { partitions: 7 }
protocol:
  detector: { kind: views, round: 0ms, tolerance: 2, misses: 2, rebuttal: 6 }
  leadership:
    kind: view-order
    committee: { size: 7, timeout: 5s }
    pause: 500ms
    registry: { first: after-cooldown }
phases: { chaos: 8s }
faults: [{ at: 0s, lying-votes: { nodes: [n0, n1] } }, { at: 0s, lying-votes: { nodes: [n2], times: 4 } }]
script:
  - { at: 1s, propose: { by: n4, sound: true } }
  - { at: 2s, propose: { by: n4, sound: false } }
  - { at: 2s, propose: { by: n4, later: 1s } }
expect:
  observed:
    - { at: 1s, proposal-decided: { node: n4, number: 1, outcome: approved } }
    - { at: 1s, proposal-decided: { node: n4, number: 1, outcome: done } }
    - { at: 2s, proposal-decided: { node: n4, number: 2, outcome: rejected } }
