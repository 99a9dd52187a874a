apiVersion: faultline/v2
name: model
topology: { partitions: 3, network: { latency: 1ms } }
protocol: { detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 3s } }
phases: { chaos: 6s }
faults: [{ at: 1s, crash: { partitions: [P1] } }]
expect: { never: [partition-failed] }
