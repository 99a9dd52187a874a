apiVersion: faultline/v2
name: sc-22-leaves-versioned
about: where newer entries win, all others know after seven more rounds that a peer has left
topology: { partitions: 8, network: { latency: 10ms }, inStep: true }
protocol:
  peers: { introduced: false, gossip: 1s, heartbeat: 1h, silence: 2h, merge: versioned }
  recovery: { phases: { detecting: 25s }, lockTimeout: 1m, stops: all }   # the node is not started again before the end
phases: { chaos: 20s }
faults:
  - at: 7500ms
    graceful-stop: { nodes: [n3] }
expect:
  observed:
    - { count: 7, between: 7s..20s, peers-known: { count: 7 } }
    - { at: 7510ms, peers-known: { peer: n4, count: 7 } }
    - { at: 13010ms, peers-known: { peer: n2, count: 7 } }
