apiVersion: faultline/v2
name: sc-34-minority
about: the leader is cut off with one of five members; the others elect another one, and it steps down when it hears of that
topology: { partitions: 5 }
protocol:
  leadership: { kind: election, heartbeat: 5s, timeout: 10s..20s, first: n0 }
phases: { chaos: 100s }
faults:
  - during: 32s..90s
    network-split: { groups: [[n0, n1]] }
expect:
  observed:
    - { count: 2, leader-elected: {} }
    - { at: 0s, leader-elected: { node: n0, term: 1 } }
    - { between: 40s..50s, leader-elected: { term: 2 } }
    - { between: 40s..50s, leader-ready: { term: 2, took: 0s } }
    - { count: 0, vote-given: { candidate: n0 } }
    - { count: 0, vote-given: { candidate: n1 } }
    - { count: 1, at: 90s, leader-stepped-down: { node: n0, term: 1, cause: later-term } }
    - { between: 90s..95s, leader-followed: { node: n0, term: 2 } }
