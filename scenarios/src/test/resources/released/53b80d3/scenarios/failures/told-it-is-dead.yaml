# For six seconds, a bad port or a full buffer drops one node's heartbeats to the coordinator; all other messages
# arrive. The node is healthy and serving clients, but is declared failed. When it is notified, it exits. Only then does
# an outage begin, and it lasts until the node has restarted. Orleans silos behave this way, because stopping a healthy
# silo is safer than having two serve the same data. The Orleans cluster management guide describes the cost, and notes
# that something must restart them.
apiVersion: faultline/v2
name: told-it-is-dead
about: a false positive makes a healthy node shut itself down
topology:
  partitions: 12
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
  members: { declaredFailed: exit, restart: 30s }
  recovery: { stops: all }
phases: { chaos: 20s, quiet: 60s }
faults:
  - during: 3s..9s
    message-loss: { messages: [heartbeat], from: [n4], to: [coordinator] }
observe: { messages: false }
expect:
  tolerates: [no-false-failure]
  never: [self-inflicted-outage]
  sometimes: [partition-suspected]
