# Five nodes crash together, and all their entities move to the one shard that has the replicas. Each returning shard
# takes half of what that shard still holds: the first gets three times its fair share, the last a fifth of it. All
# shards are healthy and no recovery is running, but the first ones stay overloaded forever. The trigger is gone and the
# state sustains itself, as Bronson et al. describe (Metastable Failures in Distributed Systems, HotOS 2021).
apiVersion: faultline/v2
name: hot-heir
about: five recovered shards take back unequal amounts of data, and the first ones stay overloaded permanently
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
