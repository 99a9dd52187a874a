# Eight of twelve nodes lose power for ten seconds and start again. Without a quorum no recovery was begun; with all
# twelve up again none is, either: in the books eight have failed, only a recovery may strike them off, and a
# recovery needs a quorum. Everybody waits for everybody, as where an operator mends a crash of the whole cluster
# only when all its members are ready, which wait to be mended (percona/percona-server-mysql-operator#1393).
apiVersion: faultline/v2
name: parked-recoveries
about: after a power cut all nodes are up, but recovery needs a quorum, and the quorum needs a recovery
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
