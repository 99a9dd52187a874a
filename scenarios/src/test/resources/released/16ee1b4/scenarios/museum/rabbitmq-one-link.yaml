# Three, two and two nodes are in three sites, and the first two sites lose their link. A node that misses another one
# pauses until all are back, even if it sees a majority. The incident is told by './faultline museum show
# rabbitmq-one-link'.
apiVersion: faultline/v2
name: rabbitmq-one-link
about: one link between two of three sites is cut, and five of seven nodes pause
topology: { partitions: 7, startJitter: 0s..15s, network: { latency: 1ms..5ms }, inStep: true }
protocol:
  preset: rabbitmq
  members:
    noQuorum: { reaction: pause, heartbeat: 15s, silence: 60s, quorum: { kind: fixed, members: 7 }, until: all }
  recovery: { lockTimeout: 5s, keepsPermit: true, stops: all }
phases: { chaos: 8m, quiet: 4m }
faults:
  - during: 1m..6m
    partial-split: { one: [n0, n1, n2], other: [n3, n4] }
observe: { messages: false }
expect:
  tolerates: [no-false-failure, live-owners, redistribution-at-rest]
  never: [self-inflicted-outage]
