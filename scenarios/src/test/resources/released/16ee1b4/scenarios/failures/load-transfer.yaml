# P2 crashes, and its entities go to two heirs, of which P3 has the replica and P4 has to take in five hundred at
# 6 ms each. Heartbeats wait behind that work in the queue of P4's node, and after 2.5 s of silence it is failed,
# too. The next one takes in what was meant for it, and so on round the ring, until there is no quorum. That
# recovery keeps storage nodes from all other work is why Ceph can throttle it (osd_recovery_max_active,
# osd_recovery_sleep).
apiVersion: faultline/v2
name: load-transfer
about: the shard that takes over the data of a crashed one is overloaded and fails next, one after the other
topology:
  partitions: 12
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 1500ms, failure: 2500ms }
  recovery:
    spread: 2
    transfer: { ingest: 6ms }
    lockTimeout: 5s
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
