# failures/tight-timeouts with time-outs that are longer than the burst.
apiVersion: faultline/v2
name: tight-timeouts-fixed
about: longer time-outs outlast the load after a recovery, and only the crashed shard fails
topology:
  partitions: 12
  startJitter: 0ms..200ms
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 200ms, suspect: 3s, failure: 5s }
  recovery:
    transfer: { entitySize: 10KB, bandwidth: 5MB/s, ingest: 100us }
    stops: all
    starts: any
workload: { rate: 5/s, service: 100ms, onReject: { kind: retry, after: 100ms } }
phases: { warmup: 2s, chaos: 10s, quiet: 20s }
faults:
  - at: 1s
    crash: { partitions: [P2] }
observe: { messages: false }
expect:
  tolerates: [no-false-failure, no-premature-escalation, bounded-queue, live-owners]
  never: [cascade]
  sometimes: [recovery-completed]
