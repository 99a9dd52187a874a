apiVersion: faultline/v2
name: sc-22-leaves-grow-only
about: where views only grow, a peer that has left stays in all of them
topology: { partitions: 8, network: { latency: 10ms }, inStep: true }
protocol:
  peers: { introduced: false, gossip: 1s, heartbeat: 1h, silence: 2h }
  recovery: { phases: { detecting: 25s }, lockTimeout: 1m, stops: all }   # the node is not started again before the end
phases: { chaos: 20s }
faults:
  - at: 7500ms
    graceful-stop: { nodes: [n3] }
expect:
  observed:
    - { count: 0, between: 7s..20s, peers-known: {} }
