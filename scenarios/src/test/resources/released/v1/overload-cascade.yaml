# One crash, and nothing else is planned. The loop, all of it the system's own doing:
#
# 1. P2 is silent for 2 s and fails. Operations are paused, its entities go to the survivors over the network
#    (1.1 s) and come back to the restarted P2 (2.1 s). That recovery succeeds.
# 2. Whoever is refused in these 3.4 s asks again every 100 ms, those of P2 with whoever holds its entities. So
#    within 100 ms of the end of the pause all of them are there at once.
# 3. The nodes are 85% busy (34/s · 25 ms): what came in 3.4 s is 2.9 s of work, in the one queue of the node.
# 4. Heartbeats wait in the same queue, behind it. Nobody hears of the node for 2.9 s, but 2 s make a failure.
# 5. This happens to every survivor at the same time, so there is no quorum for recovering them, and though all
#    of them are up they are left to an operator.
#
# With spare capacity (overload-control), with clients that give up, or with transfers that cost nothing, the
# same crash is recovered from and that is all.
apiVersion: faultline/v1
name: overload-cascade
about: one crash; moving its entities keeps clients waiting, who come back all at once, and healthy partitions are failed for being busy
params: { service: 25ms }
topology:
  partitions: 6
  startJitter: 0ms..200ms
  network: { latency: 1ms..2ms }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 200ms, suspect: 1s, failure: 2s }
  recovery:
    transfer: { entitySize: 10KB, bandwidth: 10MB/s, ingest: 2ms }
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
  breaks: [no-false-failure, no-premature-escalation] # everybody is up, but busy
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
