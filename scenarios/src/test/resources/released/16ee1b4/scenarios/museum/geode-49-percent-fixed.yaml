# museum/geode-49-percent, but it takes more than half.
apiVersion: faultline/v2
name: geode-49-percent-fixed
about: half is no majority, so neither half of a split network goes on without the other
topology: { partitions: 4, startJitter: 0ms..400ms, network: { latency: 1ms..5ms }, inStep: true }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
  suspicion: { healing: by-heartbeat }
  quorum: strict-majority
  handlers: { A: n0, B: n3 }
phases: { chaos: 20s, quiet: 20s }
faults:
  - during: 3s..18s
    network-split: { groups: [[n0, n1, coordinator], [n2, n3]] }
observe: { messages: false }
expect:
  tolerates: [no-split-brain, no-false-failure, no-premature-escalation, quorum-in-truth, live-owners]
  never: [split-brain]
