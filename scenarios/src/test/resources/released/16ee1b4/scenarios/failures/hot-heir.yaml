# Five nodes crash together, and the entities of all five go to one heir, who has the replicas. Each of those that
# come back takes half of what the heir still has: the first one three shares, the last one a fifth of one. All are
# healthy, nothing is under way, and the first ones are asked for more than they can do, for ever: what set it off
# is gone, and the state that it left sustains itself, as Bronson et al. describe (Metastable Failures in
# Distributed Systems, HotOS 2021).
apiVersion: faultline/v2
name: hot-heir
about: five recovered shards take unequal shares of the data, and the first are overloaded for good
topology:
  partitions: 14
  network: { latency: 2ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 5s, failure: 8s }
  recovery: { spread: 1, maxConcurrent: 6, stops: all, starts: any }
workload: { rate: 30/s, service: 30ms }
phases: { warmup: 10s, chaos: 15s, quiet: 15s }
faults:
  - at: 1s
    crash: { partitions: [P0, P1, P2, P3, P4] }
observe: { messages: false }
expect:
  tolerates: [redistribution-at-rest]
  never: [metastable]
  sometimes: [recovery-completed]
