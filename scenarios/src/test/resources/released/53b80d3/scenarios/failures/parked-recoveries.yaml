# Eight of twelve nodes lose power for ten seconds and restart. No recovery starts while the quorum is lost, and none
# starts when all twelve are up again: eight are still marked failed, only a recovery clears that mark, and a recovery
# needs a quorum. A similar deadlock: an operator repairs a full cluster crash only when all members are ready, while
# the members wait for the repair (percona/percona-server-mysql-operator#1393).
apiVersion: faultline/v2
name: parked-recoveries
about: after a power failure all nodes are up, but recovery needs a quorum, and the quorum needs a recovery
topology:
  partitions: 12
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
  suspicion: { healing: by-recovery }
phases: { chaos: 20s, quiet: 40s }
faults:
  - during: 3s..13s
    crash: { nodes: { mode: fixed, count: 8 } }
observe: { messages: false }
expect:
  never: ["recovery-livelock{parked}"]
  sometimes: [partition-failed, quorum-lost]
