# A master tells another one whom it misses in a message that has room for few nodes. So of sixteen votes one arrives,
# and none is sent again. The incident is told by './faultline museum show redis-cluster-votes'.
apiVersion: faultline/v2
name: redis-cluster-votes
about: a master is down, and votes against it expire before there is a majority of them
topology: { partitions: 24, startJitter: 0s..7500ms, network: { latency: 500us..2ms, retransmit: 1h }, inStep: true }
protocol:
  preset: redis-cluster
  detector: { kind: probe, watch: { kind: majority, votes: { way: alone, every: 7500ms } } }
  recovery: { starts: any }
phases: { chaos: 3m, quiet: 1m }
faults:
  - at: 0s
    message-loss: { chance: 93.75%, messages: [testimony] }
  - at: 10s
    crash: { partitions: [P7] }
observe: { messages: false }
expect:
  eventually: [{ all-healthy: { within: 1m } }]
