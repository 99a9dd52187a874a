# For six seconds the heartbeats of one node do not reach the coordinator, by a bad port or an overfull buffer; all else
# does. The node is well, serves its clients, and is declared failed. It is told so, believes it, and exits. Only now is
# there an outage, and it lasts until the node has started anew. Silos of Orleans do so, since to stop one that is well
# is safer than two that serve the same; its guide to cluster management says what that costs, and that something has to
# start them again.
apiVersion: faultline/v2
name: told-it-is-dead
about: a false alarm makes a healthy node shut itself down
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
