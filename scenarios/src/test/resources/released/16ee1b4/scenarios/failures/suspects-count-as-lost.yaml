# The links from six nodes to the coordinator clog for four seconds at a time, and heartbeats come in bursts. Six
# partitions are suspected and cleared again and again, as the authors of Lifeguard saw it with slow members of a
# SWIM group (Dadgar, Phillips and Currey, DSN-W 2018). Where whoever is suspected counts as lost, suspicion alone
# costs the quorum, and a partition that really crashes meanwhile is left to an operator although eleven are up.
apiVersion: faultline/v2
name: suspects-count-as-lost
about: false suspicions cost the quorum, so a crashed shard is not recovered
topology:
  partitions: 12
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
  census: { suspected: inactive }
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
