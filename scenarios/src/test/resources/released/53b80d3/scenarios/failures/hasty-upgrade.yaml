# Five nodes are upgraded one at a time. Each is down for eight seconds and is declared failed; after the restart, its
# recovery takes ten more. The upgrade stops the next nodes regardless, until only two of five are healthy. To avoid
# this, a Kubernetes StatefulSet waits until a pod is running and ready before it updates the next one, as its
# documentation describes.
apiVersion: faultline/v2
name: hasty-upgrade
about: a rolling upgrade continues before restarted nodes are ready, and the quorum is lost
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
