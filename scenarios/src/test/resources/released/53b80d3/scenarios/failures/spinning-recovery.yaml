# As in failures/load-transfer, P2 crashes and the shards that take over are too busy to send heartbeats. Here no quorum
# is required, so every failed shard is recovered at the expense of other shards, which fail next. Every recovery
# succeeds or restarts and every node is up, but the cycle never ends. The failure sustains itself long after its
# trigger is gone, as Bronson et al. describe (Metastable Failures in Distributed Systems, HotOS 2021).
apiVersion: faultline/v2
name: spinning-recovery
about: each recovery overloads the shards that help, whose recoveries overload others, in an endless cycle
topology:
  partitions: 12
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 1500ms, failure: 2500ms }
  quorum: ungated
  recovery:
    spread: 2
    maxConcurrent: 6
    attempts: 2
    pauseTimeout: 500ms
    transfer: { ingest: 6ms }
    lockTimeout: 5s
    stops: all
    starts: any
phases: { chaos: 10s, quiet: 110s }
faults:
  - at: 3s
    crash: { partitions: [P2] }
observe: { messages: false }
expect:
  tolerates: [no-false-failure, live-owners, redistribution-at-rest]
  never: ["recovery-livelock{spinning}"]
  sometimes: [partition-failed, recovery-completed]
