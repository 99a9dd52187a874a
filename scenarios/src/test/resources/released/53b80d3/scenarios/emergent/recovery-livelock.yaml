# The only injected fault is one crash. The system itself causes the livelock:
#
# 1. P2 fails. With a spread of 1, all its entities and clients move to its neighbour P3, which has the replica. Sending
#    the entities back over P3's uplink takes 5 s, and operations are paused throughout.
# 2. Refused clients retry every 20 ms, so all retries arrive together when the pause ends. P3 gets the requests of two
#    shards (3.7 s of work); every other shard gets only its own (1.9 s).
# 3. Heartbeats wait behind that work. A silence of 1.9 s, plus up to 600 ms before it, raises no suspicion. P3 exceeds
#    the failure timeout (3.3 s) although it is up. Meanwhile P2 has recovered.
# 4. P3 is now recovered through P4, and the cycle repeats from step 1.
#
# There is always a quorum and every attempt succeeds, yet some shard has always just failed or is about to. The cycle
# ends only if a heartbeat happens to land in the middle of the burst, which occasionally happens in 20 runs. With a
# larger spread (livelock-control), clients that give up, or instant transfers, there is only one recovery.
apiVersion: faultline/v2
name: recovery-livelock
about: each recovery overloads the shard that helped, which fails next, in an endless cycle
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
  breaks: [no-false-failure] # the shards that are declared failed are up, but busy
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
