# Of five nodes that may be master, each side of a split network takes its first one. One node is enough for that by
# default. The incident is told by './faultline museum show elasticsearch-masters'.
apiVersion: faultline/v2
name: elasticsearch-masters
about: the network splits, and each side has a master, since a single node may elect itself
topology: { partitions: 5, network: { latency: 1ms..5ms }, inStep: true }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 1s, suspect: 33s, failure: 93s }
  leadership: { kind: lowest-id, presence: { heartbeat: 1s, timeout: 33s, majority: false } }
  quorum: ungated
  recovery: { keepsPermit: true, stops: all }
phases: { chaos: 5m, quiet: 2m }
faults:
  - during: 1m..5m
    network-split: { groups: [[n0, n1], [n2, n3, n4]] }
observe: { messages: false }
expect:
  tolerates: [no-false-failure, live-owners, redistribution-at-rest, quorum-in-truth]
  never: [split-brain]
