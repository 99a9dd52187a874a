# failures/half-lost with one more shard: seven of thirteen are a majority.
apiVersion: faultline/v2
name: half-lost-fixed
about: six of thirteen shards crash; the other seven are a majority, so all are recovered
topology:
  partitions: 13
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
  recovery: { stops: all, starts: any }
phases: { chaos: 10s, quiet: 50s }
faults:
  - at: 3s
    crash: { nodes: { mode: fixed, count: 6 } }
observe: { messages: false }
expect:
  never: ["quorum-loss{permanent}"]
  sometimes: [partition-failed]
