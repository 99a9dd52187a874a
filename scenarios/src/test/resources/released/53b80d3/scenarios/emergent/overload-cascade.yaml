# The only injected fault is one crash. The system itself causes the cascade:
#
# 1. P2 is silent for 2 s and is declared failed. Operations are paused while its entities move over the network to the
#    survivors (1.1 s) and back to the restarted P2 (2.1 s). This recovery succeeds.
# 2. Clients that are refused during these 3.4 s retry every 100 ms; P2's clients retry with the shard that holds its
#    entities. All retries therefore arrive within 100 ms of the end of the pause.
# 3. The nodes are 85% busy (34/s · 25 ms), so the requests of 3.4 s add 2.9 s of work to each node's only queue.
# 4. Heartbeats wait behind that work. The node is silent for 2.9 s, and the failure timeout is 2 s.
# 5. This happens to all survivors at once, so there is no quorum to recover them. They are escalated to an operator
#    although all are up.
#
# There is no cascade with spare capacity (overload-control), with clients that give up, or with instant transfers.
apiVersion: faultline/v2
name: overload-cascade
about: recovering one crashed shard overloads the healthy shards, which are then declared failed too
params: { service: 25ms }
topology:
  partitions: 6
  startJitter: 0ms..200ms
  network: { latency: 1ms..2ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 200ms, suspect: 1s, failure: 2s }
  recovery:
    transfer: { entitySize: 10KB, bandwidth: 10MB/s, ingest: 2ms }
    stops: all
    starts: any
    keepsPermit: true
    lockTimeout: 5s
workload:
  rate: 34/s
  service: exponential(mean=$service)
  onReject: { kind: retry, after: 100ms }
phases: { warmup: 5s, chaos: 5s, quiet: 15s }
faults:
  - at: 1s
    crash: { partitions: [P2] }
observe: { messages: false }
expect:
  breaks: [no-false-failure, no-premature-escalation] # all shards are up, but busy
  never: [recovery-failed]
  sometimes: [recovery-completed, partition-failed, quorum-lost, recovery-escalated]
  observed:
    - { count: 1, node-crashed: {} }
    - { count: 1, attempt-finished: { succeeded: true } }
    - { count: 0, quorum-restored: {} }
  order:
    - - node-crashed: { node: n2 }
      - status-changed: { partition: P2, to: failed }
      - transfer-completed: { partition: P2, phase: redistributing, entities: 1000 }
      - transfer-completed: { partition: P2, phase: rebalancing, entities: 1000 }
      - resumed: {}
      - quorum-lost: {}
      - escalated: { cause: quorum-lost }
thresholds:
  false.failures: [">=3"]
  quorum.losses: [">=3"]
  pause.duration: ["min>3s"]
