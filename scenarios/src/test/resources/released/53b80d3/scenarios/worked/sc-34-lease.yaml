apiVersion: faultline/v2
name: sc-34-lease
about: a lease holder is cut off from the store and steps down five seconds before another member can acquire the lease
topology: { partitions: 3, inStep: true }
protocol:
  leadership: { kind: lease, lasts: 30s, valid: 25s, renew: 10s, ask: 4s, first: n0 }
phases: { chaos: 80s }
faults:
  - during: 12s..70s
    network-split: { groups: [[n0]] }
expect:
  observed:
    - { at: 10s, lease-granted: { node: n0, term: 1, lasts: 30s } }
    - { at: 35s, leader-stepped-down: { node: n0, term: 1, cause: lease-over } }
    - { at: 40s, lease-expired: { node: n0, term: 1 } }
    - { at: 40s, leader-elected: { node: n1, term: 2 } }
    - { count: 2, leader-elected: {} }
