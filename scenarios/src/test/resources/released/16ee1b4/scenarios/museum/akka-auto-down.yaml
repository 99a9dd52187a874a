# Both sides of a split network take the members of the other side to be gone, and no longer count them. So each is a
# whole cluster by its own lights. The incident is told by './faultline museum show akka-auto-down'.
apiVersion: faultline/v2
name: akka-auto-down
about: the network splits, each side removes the other from the cluster, and both go on as the cluster
topology: { partitions: 6, startJitter: 0ms..1s, network: { latency: 1ms }, inStep: true }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 1s, suspect: 5500ms, failure: 15500ms }
  suspicion: { healing: by-heartbeat }
  census: { denominator: view }
  handlers: { A: n0, B: n5 }
  recovery: { keepsPermit: true, stops: all }
phases: { warmup: 20s, chaos: 80s, quiet: 40s }
faults:
  - during: 10s..70s
    network-split: { groups: [[n0, n1, n2, coordinator], [n3, n4, n5]] }
observe: { messages: false }
expect:
  tolerates: [no-split-brain, no-false-failure, no-premature-escalation, quorum-in-truth, live-owners]
  never: [split-brain]
