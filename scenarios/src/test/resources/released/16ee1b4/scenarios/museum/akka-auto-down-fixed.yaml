# museum/akka-auto-down, but members that are gone count, as where the majority of the last known members is kept.
apiVersion: faultline/v2
name: akka-auto-down-fixed
about: only the side with more than half of all members stays the cluster when the network splits
topology: { partitions: 6, startJitter: 0ms..1s, network: { latency: 1ms }, inStep: true }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 1s, suspect: 5500ms, failure: 15500ms }
  suspicion: { healing: by-heartbeat }
  census: { denominator: static }
  handlers: { A: n0, B: n5 }
phases: { warmup: 20s, chaos: 80s, quiet: 40s }
faults:
  - during: 10s..70s
    network-split: { groups: [[n0, n1, n2, coordinator], [n3, n4, n5]] }
observe: { messages: false }
expect:
  tolerates: [no-split-brain, no-false-failure, no-premature-escalation, quorum-in-truth, live-owners]
  never: [split-brain]
