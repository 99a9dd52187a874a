# failures/hasty-upgrade, waiting until each node is ready.
apiVersion: faultline/v2
name: hasty-upgrade-fixed
about: a rolling upgrade waits until each restarted node is ready, and the quorum is kept
params: { await: ready }
topology:
  partitions: 5
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
  recovery: { phases: { rebalancing: 20s }, answerTimeout: 20s, stops: all }
phases: { chaos: 130s, quiet: 30s }
faults:
  - at: 3s
    restart: { nodes: { mode: all }, takes: 8s, rolling: true, await: $await }
observe: { messages: false }
expect:
  tolerates: [live-owners]
  never: [quorum-lost]
  sometimes: [partition-failed, recovery-completed]
