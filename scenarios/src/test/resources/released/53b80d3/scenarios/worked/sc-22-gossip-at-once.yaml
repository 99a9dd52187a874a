apiVersion: faultline/v2
name: sc-22-gossip-at-once
about: with no latency, gossip travels round the ring within two rounds
topology: { partitions: 8, network: { latency: 0ms }, inStep: true }
protocol:
  peers: { introduced: false, gossip: 1s, heartbeat: 1h, silence: 2h }
phases: { chaos: 10s }
expect:
  observed:
    - { count: 8, peers-known: { count: 8 } }
    - { at: 1s, peers-known: { peer: n6, count: 8 } }
    - { count: 0, between: 1001ms..10s, peers-known: {} }
