# museum/rabbitmq-one-link, but a node that sees a majority keeps running.
apiVersion: faultline/v2
name: rabbitmq-one-link-fixed
about: every node still sees a majority of the seven nodes when a link is cut, so none pauses
topology: { partitions: 7, startJitter: 0s..15s, network: { latency: 1ms..5ms } }
protocol:
  preset: rabbitmq
  members:
    noQuorum: { reaction: pause, heartbeat: 15s, silence: 60s, quorum: strict-majority, until: all }
  recovery: { stops: all }
phases: { chaos: 8m, quiet: 4m }
faults:
  - during: 1m..6m
    partial-split: { one: [n0, n1, n2], other: [n3, n4] }
observe: { messages: false }
expect:
  tolerates: [no-false-failure, live-owners, redistribution-at-rest]
  never: [self-inflicted-outage]
