apiVersion: faultline/v1
name: keys-10
topology: { partitions: 12, zones: 3, startJitter: 0ms..400ms, network: { latency: 1ms..5ms } }
protocol:
  detector:
    kind: heartbeat-timeout
    heartbeat: 500ms
    suspect: 2s
    failure: 5s
    watch: { kind: ring, neighbours: 5 }
phases: { chaos: 50s, quiet: 20s }
faults: [{ during: 5s..48s, crash: { nodes: { zones: [z1] } } }]
observe: { messages: false }
expect: { tolerates: [redistribution-at-rest, live-owners], sometimes: [partition-failed] }
thresholds: { detection.latency: [max<6s] }
