# Five nodes are upgraded one after the other. Each is down for eight seconds and fails, and when it is up again it
# has yet to be recovered, which takes ten more. The next one is stopped all the same, and the one after that, until
# only two of five are healthy. A StatefulSet of Kubernetes waits until a pod is running and ready before it updates the
# next one, as its documentation says, for the same reason.
apiVersion: faultline/v2
name: hasty-upgrade
about: a rolling upgrade goes on before restarted nodes are ready, and the quorum is lost
params: { await: up }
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
