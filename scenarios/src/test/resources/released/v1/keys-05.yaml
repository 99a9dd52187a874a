apiVersion: faultline/v1
name: keys-05
topology: { partitions: 5, network: { latency: 0ms } }
protocol:
  peers: {}
  leadership: { kind: lowest-id, presence: { heartbeat: 1s, timeout: 5s, majority: true } }
  detector:
    kind: swim
    heartbeat: 1s
    timeout: 500ms
    helpers: 3
    suspicion: 4
    gossip: 200ms
    fanOut: 3
    sync: 30s
    lifeguard: {}
phases: { chaos: 40s }
script:
  - { at: 0s, strike: { by: n0, against: n4 } }
  - { at: 10s, strike: { by: n0, against: n4 } }
  - { at: 20s, strike: { by: n0, against: n4 } }
  - { at: 30s, strike: { by: n0, against: n4 } }
  - { at: 30s, incident: { by: n0, trouble: message-loss, nodes: [n4], stuck: true } }
expect:
  observed:
    - { count: 0, between: 0s..19s, peers-excluded: {} }
    - { count: 4, at: 20s, peers-excluded: { remedy: exclusion, left: 4, needed: 3 } }
    - { count: 4, peers-excluded: {} }
    - { count: 4, at: 25s, incident-solved: { remedy: exclusion } }
    - { count: 4, incident-found: { trouble: cheating } }
