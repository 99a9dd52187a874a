apiVersion: faultline/v1
name: keys-02
topology: { partitions: 3, buckets: { count: 24, replicas: 2, lag: 1s, apart: region }, zones: 3 }
protocol:
  leadership: { kind: lease, lasts: 30s, valid: 25s, renew: 10s, ask: 4s, first: n0 }
  members:
    noQuorum: { reaction: pause, heartbeat: 15s, silence: 60s, quorum: { kind: fixed, members: 7 }, until: all }
  peers: { introduced: false, gossip: 1s, heartbeat: 1h, silence: 2h, merge: versioned }
  detector:
    kind: connections
    silence: { kind: heartbeat-timeout, heartbeat: 5s, suspect: 300s, failure: 300s, check: 10ms }
  recovery:
    strategy: { kind: restore, checkpoints: { interval: 5m, duration: 100s, restart: 0ms, target: 1000s } }
    brakes: { notWhole: region, alive: 45% }
phases: { chaos: 80s }
faults:
  - { during: 12s..70s, network-split: { groups: [[n0]] } }
  - { during: 10s..40s, slow-disk: { nodes: [n0], factor: 1000000 } }
  - { at: 1m, slow-node: { nodes: [n1], factor: 21 } }
  - { during: 10s..53s, region-split: {} }
  - { during: 5s..48s, crash: { nodes: { zones: [z1] } } }
  - { every: 20s, for: 2s, clogged-link: { from: { role: coordinator } } }
  - { during: 30s..70s, message-delay: { extra: 6s..8s, from: [n2] } }
expect:
  observed:
    - { at: 10s, lease-granted: { node: n0, term: 1, lasts: 30s } }
    - { at: 35s, leader-stepped-down: { node: n0, term: 1, cause: lease-over } }
    - { at: 40s, lease-expired: { node: n0, term: 1 } }
    - { at: 40s, leader-elected: { node: n1, term: 2 } }
    - { count: 2, leader-elected: {} }
    - { count: 4, at: 25s, incident-solved: { remedy: exclusion } }
    - { at: 30s, remedy-chosen: { remedy: wait-for-heal, attempt: 1 } }
    - { at: 40001ms, vote-asked: { node: n1, term: 2 } }
    - { at: 50001ms, election-failed: { node: n1, term: 2, votes: 1, needed: 3 } }
    - { between: 40s..50s, leader-ready: { term: 2, took: 0s } }
