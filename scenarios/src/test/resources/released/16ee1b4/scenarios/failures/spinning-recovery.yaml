# As in failures/load-transfer, P2 crashes and its heirs are too busy to send heartbeats. Here nobody asks for a
# quorum, so whoever fails is recovered, at the expense of other heirs, who fail next. Each recovery succeeds or is
# begun again, every node is up, and it never ends: a failure that sustains itself when what set it off is long
# gone, as Bronson et al. describe (Metastable Failures in Distributed Systems, HotOS 2021).
apiVersion: faultline/v2
name: spinning-recovery
about: each recovery overloads the shards that help, whose recoveries overload others, for ever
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
