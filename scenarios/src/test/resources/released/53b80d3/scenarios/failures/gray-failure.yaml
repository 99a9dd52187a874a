# Two links lose only heartbeats, and only in one direction. n3 works, and every node except the coordinator and n4 can
# see that. This is a gray failure: observers disagree about a node's health (Huang et al., Gray Failure, HotOS 2017).
# After each recovery, n3 appears silent again.
apiVersion: faultline/v2
name: gray-failure
about: the coordinator cannot hear one healthy node, which is repeatedly declared failed and recovered
topology:
  partitions: 12
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  detector:
    kind: heartbeat-timeout
    heartbeat: 500ms
    suspect: 2s
    failure: 5s
    watch: coordinator
  recovery: { stops: all }
phases: { chaos: 30s, quiet: 20s }
faults:
  - during: 5s..28s
    message-loss: { messages: [heartbeat], from: [n3], to: [coordinator, n4] }
observe: { messages: false }
expect:
  always: [no-false-failure]
