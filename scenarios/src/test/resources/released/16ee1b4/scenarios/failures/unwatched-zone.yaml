# Each partition is watched by the next one by rank, and a zone is a block of ranks. When the zone goes, its
# watchers go with those whom they watch. Only the last one has a watcher left; the one before it is missed when the
# last has been recovered and has listened for long enough, and so on, one failure time-out after another.
apiVersion: faultline/v2
name: unwatched-zone
about: a zone is lost together with those that watch its nodes, so some are noticed much too late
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
