# failures/zone-outage with three zones instead of two.
apiVersion: faultline/v2
name: zone-outage-fixed
about: one of three zones is lost, and two thirds of the shards recover the rest
topology:
  partitions: 12
  zones: 3
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
  recovery: { stops: all, starts: any }
phases: { chaos: 70s, quiet: 30s }
faults:
  - during: 3s..63s
    crash: { nodes: { zones: [z1], role: any } }
observe: { messages: false }
expect:
  never: [quorum-loss]
  sometimes: [partition-failed]
