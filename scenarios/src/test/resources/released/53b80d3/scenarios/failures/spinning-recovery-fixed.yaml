# failures/spinning-recovery with eleven shards taking over instead of two.
apiVersion: faultline/v2
name: spinning-recovery-fixed
about: all shards share the work of a recovery, so none is overloaded
topology:
  partitions: 12
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 1500ms, failure: 2500ms }
  quorum: ungated
  recovery:
    spread: 11
    maxConcurrent: 6
    attempts: 2
    pauseTimeout: 500ms
    transfer: { ingest: 6ms }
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
