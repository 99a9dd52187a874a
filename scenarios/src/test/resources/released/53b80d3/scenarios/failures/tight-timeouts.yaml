# P2 crashes and is recovered within 2.5 s. Meanwhile operations are refused, and clients retry every 100 ms. When
# operations resume, all retries arrive at once, and heartbeats queue behind more than a second of work. With a 1.2 s
# timeout, one shard's recovery gets healthy shards declared failed. Overload that fails health checks, which causes
# more overload, is the classic cascade in Beyer et al., Site Reliability Engineering (2016), chapter 22.
apiVersion: faultline/v2
name: tight-timeouts
about: the load spike after one recovery delays heartbeats, and short timeouts get the other shards declared failed
topology:
  partitions: 12
  startJitter: 0ms..200ms
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 200ms, suspect: 600ms, failure: 1200ms }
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
