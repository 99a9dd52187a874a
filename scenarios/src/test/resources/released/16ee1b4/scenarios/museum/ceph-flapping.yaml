# The port of a rack fails for heartbeats between racks. Others have its daemons marked down; these live, say so, and
# are up again until they are missed once more. The incident is told by './faultline museum show ceph-flapping'.
apiVersion: faultline/v2
name: ceph-flapping
about: daemons of a rack hear only each other; others have them marked down, and they mark themselves up again
topology: { partitions: 9, racks: 3, startJitter: 0s..6s, network: { latency: 500us..2ms }, inStep: true }
protocol:
  detector:
    kind: heartbeat-timeout
    heartbeat: 6s
    suspect: 20s
    failure: 20s
    check: 1s
    watch: { kind: full-mesh, accusers: 2 }
  suspicion: { healing: by-heartbeat }
  quorum: ungated
  members: { declaredFailed: refute }
  recovery: { stops: all }
phases: { chaos: 15m, quiet: 5m }
faults:
  - during: 1m..15m
    rack-split: { racks: [r1], messages: [heartbeat] }
observe: { messages: false }
expect:
  tolerates: [no-false-failure, live-owners]
thresholds:
  false.failures: ["<60"]
