apiVersion: faultline/v2
name: sc-34-lowest-id
about: each member follows the first member in its own view, so both sides of a network split have a leader
topology: { partitions: 5, inStep: true }
protocol:
  leadership: { kind: lowest-id, presence: { heartbeat: 1s, timeout: 5s } }
phases: { chaos: 60s }
faults:
  - during: 12500ms..40500ms
    network-split: { groups: [[n0, n1]] }
expect:
  observed:
    - { count: 0, at: 0s, leader-followed: { leader: n1 } }
    - { at: 17s, leader-elected: { node: n2, term: 3 } }
    - { at: 41s, leader-stepped-down: { node: n0, term: 1, cause: later-term } }
    - { at: 41s, leader-elected: { node: n0, term: 6 } }
    - { at: 41s, leader-stepped-down: { node: n2, term: 3, cause: another-leads } }
    - { count: 3, leader-elected: {} }
