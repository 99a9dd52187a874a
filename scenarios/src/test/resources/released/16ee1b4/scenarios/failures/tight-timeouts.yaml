# P2 crashes and is recovered within two seconds and a half, in which operations are refused and clients ask again
# every 100 ms. When they are accepted again, all come at once, and heartbeats wait behind more than a second of
# work. To a detector for which 1.2 s is an eternity that looks like death, and healthy partitions are failed by the
# recovery of another one. That overload makes health checks fail, and those more overload, is the classic cascade
# of Beyer et al., Site Reliability Engineering (2016), chapter 22.
apiVersion: faultline/v2
name: tight-timeouts
about: the load after one recovery delays heartbeats, and short time-outs declare the other shards failed, too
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
