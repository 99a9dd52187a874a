# museum/kafka-zookeeper with the default timeout since KIP-537.
apiVersion: faultline/v2
name: kafka-zookeeper-fixed
about: the session timeout outlasts the network disruptions, so brokers keep their sessions
topology: { partitions: 6, startJitter: 0s..2s, network: { latency: 1ms..5ms }, inStep: true }
protocol:
  detector: { kind: session, heartbeat: 2s, timeout: 18s, tick: 2s }
  suspicion: { healing: by-heartbeat }
  quorum: ungated
  recovery: { stops: all, starts: any }
phases: { chaos: 10m, quiet: 1m }
faults:
  - every: 1m
    for: 8s..12s
    within: 0s..9m
    isolation: { nodes: { mode: one } }
  - at: 570s
    crash: { partitions: [P3] }
observe: { messages: false }
expect:
  always: [no-unnecessary-failure]
