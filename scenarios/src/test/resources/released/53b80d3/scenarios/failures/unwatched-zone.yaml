# Each shard is watched by the next one in rank order, and a zone is a contiguous range of ranks. When the zone fails,
# its shards lose their watchers too. Only the last shard still has one. The shard before it is detected once the last
# has been recovered and has waited out the timeout, and so on: one failure timeout per shard.
apiVersion: faultline/v2
name: unwatched-zone
about: the nodes of a lost zone watched each other, so some failures are detected far too late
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
    watch: { kind: ring, neighbours: 1 }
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
