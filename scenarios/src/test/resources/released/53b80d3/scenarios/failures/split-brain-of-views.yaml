# The network splits into two halves, each with its own handler. The quorum is computed over the current view, and
# failed shards leave the view. Each side therefore has a quorum, 6 of 6, as soon as it declares the other failed. A
# leader on each side of a split is among the most common flaws that Alquraan et al. found (An Analysis of
# Network-Partitioning Failures in Cloud Systems, OSDI 2018).
apiVersion: faultline/v2
name: split-brain-of-views
about: both halves of a split network claim a quorum, because failed shards no longer count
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
