# failures/suspects-count-as-lost, but whoever is suspected counts as active.
apiVersion: faultline/v2
name: suspects-count-as-lost-fixed
about: suspected shards count for the quorum until they have failed, and the crashed one is recovered
topology:
  partitions: 12
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
  census: { suspected: active }
  recovery: { stops: all, starts: any }
phases: { chaos: 40s, quiet: 20s }
faults:
  - during: 5s..38s
    clogged-link: { clog: 4s, free: 600ms, messages: [heartbeat], from: [n0, n1, n2, n3, n4, n5] }
  - during: 8s..39s
    crash: { partitions: [P9] }
observe: { messages: false }
expect:
  always: [no-premature-escalation]
  sometimes: [partition-failed, suspicion-withdrawn]
