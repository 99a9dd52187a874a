# Masters report unreachable nodes in messages that have room for only a few nodes. So one vote in sixteen arrives, and
# none is retransmitted.
# For the incident, see './faultline museum show redis-cluster-votes'.
apiVersion: faultline/v2
name: redis-cluster-votes
about: a master is down, and the votes against it expire before they form a majority
topology: { partitions: 24, startJitter: 0s..7500ms, network: { latency: 500us..2ms, retransmit: 1h }, inStep: true }
protocol:
  preset: redis-cluster
  detector: { kind: probe, watch: { kind: majority, votes: { way: alone, every: 7500ms } } }
  recovery: { stops: all, starts: any }
phases: { chaos: 3m, quiet: 1m }
faults:
  - at: 0s
    message-loss: { chance: 93.75%, messages: [testimony] }
  - at: 10s
    crash: { partitions: [P7] }
observe: { messages: false }
expect:
  eventually: [{ all-healthy: { within: 1m } }]
