# One crash, and nothing else is planned. The loop, all of it the system's own doing:
#
# 1. P2 fails. With a spread of 1 all its entities go to its neighbour P3, which has the replica, and its clients
#    with them. Sending them back over P3's uplink takes 5 s, and operations are paused all that time.
# 2. Whoever is refused asks again every 20 ms, so at the end of the pause all are there at once: at P3 those of
#    two partitions, 3.7 s of work, at the others those of one, 1.9 s.
# 3. Heartbeats wait behind that work. Silence of 1.9 s, and up to 600 ms before it, is not suspicious yet; that of
#    P3 is a failure (3.3 s) although P3 is up. The recovery of P2 has succeeded meanwhile.
# 4. Now P3 is recovered, by way of P4. Go on with 1.
#
# There is always a quorum, every attempt succeeds, and after any number of them one partition has just failed or is
# about to. It ends only if a heartbeat happens to slip into the middle of the burst; a run of 20 gets that lucky
# now and then. With a larger spread (livelock-control), with clients that give up, or with transfers that cost
# nothing, the first recovery is the last.
apiVersion: faultline/v2
name: recovery-livelock
about: each recovery overloads the shard that helped, which fails next, for ever
params: { spread: 1 }
topology:
  partitions: 5
  startJitter: 0ms..200ms
  network: { latency: 1ms..2ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 600ms, suspect: 2800ms, failure: 3300ms }
  recovery:
    spread: $spread
    transfer: { entitySize: 10KB, bandwidth: 2MB/s, ingest: 100us }
    stops: all
    starts: any
    keepsPermit: true
    lockTimeout: 5s
workload:
  rate: 20/s
  service: 18ms
  onReject: { kind: retry, after: 20ms }
phases: { warmup: 5s, chaos: 5s, quiet: 65s }
faults:
  - at: 1s
    crash: { partitions: [P2] }
observe: { messages: false }
expect:
  breaks: [no-false-failure] # whoever fails is up, but busy
  never: [recovery-failed, recovery-escalated, quorum-lost]
  sometimes: [recovery-completed, partition-failed, "recovery-livelock{spinning}"]
  observed:
    - { count: 1, node-crashed: {} }
    - { count: 8, attempt-finished: { succeeded: true } }
    - { count: 1, between: 0s..10s, status-changed: { to: failed } }
    - { between: 10s..20s, status-changed: { partition: P3, to: failed } }
    - { between: 20s..30s, status-changed: { to: failed } }
    - { between: 30s..40s, status-changed: { to: failed } }
    - { between: 40s..50s, status-changed: { to: failed } }
    - { between: 50s..60s, status-changed: { to: failed } }
    - { between: 60s..70s, status-changed: { to: failed } }
  order:
    - - status-changed: { partition: P2, to: failed }
      - attempt-finished: { partition: P2, succeeded: true }
      - status-changed: { partition: P3, to: failed }
      - attempt-finished: { partition: P3, succeeded: true }
      - status-changed: { partition: P4, to: failed }
      - attempt-finished: { partition: P4, succeeded: true }
      - status-changed: { partition: P0, to: failed }
      - attempt-finished: { partition: P0, succeeded: true }
      - status-changed: { partition: P1, to: failed }
      - attempt-finished: { partition: P1, succeeded: true }
      - status-changed: { partition: P2, to: failed }
thresholds:
  false.failures: [">=7"]
  recovery.success.rate: [">=100%"]
