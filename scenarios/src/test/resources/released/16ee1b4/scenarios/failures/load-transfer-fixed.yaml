# failures/load-transfer with eleven heirs instead of two.
apiVersion: faultline/v2
name: load-transfer-fixed
about: all shards share the data of a crashed one, and none is overloaded
topology:
  partitions: 12
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 1500ms, failure: 2500ms }
  recovery:
    spread: 11
    transfer: { ingest: 6ms }
    stops: all
    starts: any
phases: { chaos: 10s, quiet: 30s }
faults:
  - at: 3s
    crash: { partitions: [P2] }
observe: { messages: false }
expect:
  tolerates: [no-false-failure, no-premature-escalation, bounded-queue, live-owners]
  never: [cascade]
  sometimes: [partition-failed]
