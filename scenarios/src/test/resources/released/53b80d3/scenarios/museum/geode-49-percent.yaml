# Two of four members can continue without the others, and so can the other two.
# For the incident, see './faultline museum show geode-49-percent'.
apiVersion: faultline/v2
name: geode-49-percent
about: half of the members are a quorum, so both halves of a split network continue
topology: { partitions: 4, startJitter: 0ms..400ms, network: { latency: 1ms..5ms }, inStep: true }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
  suspicion: { healing: by-heartbeat }
  quorum: half-or-more
  handlers: { A: n0, B: n3 }
  recovery: { stops: all }
phases: { chaos: 20s, quiet: 20s }
faults:
  - during: 3s..18s
    network-split: { groups: [[n0, n1, coordinator], [n2, n3]] }
observe: { messages: false }
expect:
  tolerates: [no-split-brain, no-false-failure, no-premature-escalation, quorum-in-truth, live-owners]
  never: [split-brain]
