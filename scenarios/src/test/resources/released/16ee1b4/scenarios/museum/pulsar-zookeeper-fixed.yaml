# museum/pulsar-zookeeper, with the time-out of thirty seconds.
apiVersion: faultline/v2
name: pulsar-zookeeper-fixed
about: sessions are longer than the garbage collections of ZooKeeper, so none ends
topology: { partitions: 6, startJitter: 0s..2s, network: { latency: 1ms..5ms } }
protocol:
  detector: { kind: session, heartbeat: 1600ms, timeout: 30s, tick: 2s }
  suspicion: { healing: by-heartbeat }
  quorum: ungated
phases: { chaos: 5m, quiet: 1m }
faults:
  - every: 1m
    for: 10s
    pause: { nodes: [coordinator] }
observe: { messages: false }
expect:
  always: [no-false-failure]
