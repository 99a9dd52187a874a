# The network falls into two halves, with a handler in each. If a quorum is one of those in view, and whoever has
# failed leaves the view, each side outvotes the other as soon as it has given it up: 6 of 6 here, 6 of 6 there.
# That both sides of a split can have a leader each is among the commonest flaws that Alquraan et al. found (An
# Analysis of Network-Partitioning Failures in Cloud Systems, OSDI 2018).
apiVersion: faultline/v2
name: split-brain-of-views
about: both halves of a split network act as the quorum, since failed shards no longer count
topology:
  partitions: 12
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
  census: { denominator: view }
  handlers: { A: n0, B: n11 }
  recovery: { lockTimeout: 5s, keepsPermit: true, stops: all }
phases: { chaos: 20s, quiet: 20s }
faults:
  - during: 3s..18s
    network-split: { groups: [[n6, n7, n8, n9, n10, n11]] }
observe: { messages: false }
expect:
  tolerates: [no-split-brain, no-false-failure, no-premature-escalation, quorum-in-truth, live-owners]
  never: [split-brain]
  sometimes: [partition-failed]
