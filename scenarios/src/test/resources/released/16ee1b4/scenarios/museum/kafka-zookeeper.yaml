# The partitions are brokers, the coordinator is ZooKeeper. Now and then a broker does not reach it for about ten
# seconds; in the end, one really dies. The incident is told by './faultline museum show kafka-zookeeper'.
apiVersion: faultline/v2
name: kafka-zookeeper
about: the network fails for some seconds now and then, and healthy brokers lose their sessions with ZooKeeper
topology: { partitions: 6, startJitter: 0s..2s, network: { latency: 1ms..5ms }, inStep: true }
protocol:
  detector: { kind: session, heartbeat: 2s, timeout: 6s, tick: 2s }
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
