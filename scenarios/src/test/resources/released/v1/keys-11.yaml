apiVersion: faultline/v1
name: keys-11
topology: { partitions: 3, startJitter: 0ms..400ms, network: { latency: 1ms..5ms }, buckets: { count: 6 } }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
  recovery: { strategy: { kind: failover, promote: 5s, fencing: epoch, cooldown: 0s } }
phases: { chaos: 30s, quiet: 20s }
faults: [{ during: 5s..20s, pause: { nodes: [n1] } }]
observe: { messages: false }
expect: { always: [no-stale-serving], sometimes: [partition-failed] }
