# museum/redis-cluster-votes, but votes stay valid for ten times the node timeout.
apiVersion: faultline/v2
name: redis-cluster-votes-fixed
about: votes against a failed master stay valid long enough to form a majority
topology: { partitions: 24, startJitter: 0s..7500ms, network: { latency: 500us..2ms, retransmit: 1h }, inStep: true }
protocol:
  preset: redis-cluster
  detector: { kind: probe, watch: { kind: majority, votes: { valid: 150s, way: alone, every: 7500ms } } }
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
