# museum/elasticsearch-masters, but a master needs a majority.
apiVersion: faultline/v2
name: elasticsearch-masters-fixed
about: only the side with three of five nodes elects a master when the network splits
topology: { partitions: 5, network: { latency: 1ms..5ms }, inStep: true }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 1s, suspect: 33s, failure: 93s }
  leadership: { kind: lowest-id, presence: { heartbeat: 1s, timeout: 33s, majority: true } }
  quorum: ungated
  recovery: { stops: all }
phases: { chaos: 5m, quiet: 2m }
faults:
  - during: 1m..5m
    network-split: { groups: [[n0, n1], [n2, n3, n4]] }
observe: { messages: false }
expect:
  tolerates: [no-false-failure, live-owners, redistribution-at-rest, quorum-in-truth]
  never: [split-brain]
