apiVersion: faultline/v2
name: sc-22-gossip
about: eight peers each gossip their view to the next peer, and all know each other after seven rounds
topology: { partitions: 8, network: { latency: 10ms }, inStep: true }
protocol:
  peers: { introduced: false, gossip: 1s, heartbeat: 1h, silence: 2h }
phases: { chaos: 10s }
expect:
  observed:
    - { count: 8, at: 6010ms, peers-known: { count: 8 } }
    - { count: 8, peers-known: { count: 8 } }
    - { count: 0, between: 6011ms..10s, peers-known: {} }
