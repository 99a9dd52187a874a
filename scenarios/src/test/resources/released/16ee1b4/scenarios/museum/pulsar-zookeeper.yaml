# The coordinator is ZooKeeper, which stands still for a garbage collection once a minute. The incident is told by
# './faultline museum show pulsar-zookeeper'.
apiVersion: faultline/v2
name: pulsar-zookeeper
about: all sessions end when ZooKeeper pauses for a garbage collection
topology: { partitions: 6, startJitter: 0s..2s, network: { latency: 1ms..5ms }, inStep: true }
protocol:
  detector: { kind: session, heartbeat: 1600ms, timeout: 5s, tick: 2s }
  suspicion: { healing: by-heartbeat }
  quorum: ungated
  recovery: { stops: all }
phases: { chaos: 5m, quiet: 1m }
faults:
  - every: 1m
    for: 10s
    pause: { nodes: [coordinator] }
observe: { messages: false }
expect:
  always: [no-false-failure]
