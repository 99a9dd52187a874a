# failures/unwatched-zone with five watchers per node, one more than the size of a zone.
apiVersion: faultline/v2
name: unwatched-zone-fixed
about: every node is also watched from another zone, so a lost zone is detected in time
topology:
  partitions: 12
  zones: 3
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  detector:
    kind: heartbeat-timeout
    heartbeat: 500ms
    suspect: 2s
    failure: 5s
    watch: { kind: ring, neighbours: 5 }
  recovery: { stops: all, starts: any }
phases: { chaos: 50s, quiet: 20s }
faults:
  - during: 5s..48s
    crash: { nodes: { zones: [z1] } }
observe: { messages: false }
expect:
  tolerates: [redistribution-at-rest, live-owners]
  sometimes: [partition-failed]
thresholds:
  detection.latency: ["max<6s"]
