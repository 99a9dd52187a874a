# The links from six nodes to the coordinator clog for four seconds at a time, so heartbeats arrive in bursts. Six
# shards are repeatedly suspected and cleared, as the Lifeguard authors observed with slow members of a SWIM group
# (Dadgar, Phillips and Currey, DSN-W 2018). If suspected shards count as lost, suspicion alone breaks the quorum, and a
# shard that really crashes meanwhile is escalated to an operator although eleven are up.
apiVersion: faultline/v2
name: suspects-count-as-lost
about: false suspicions break the quorum, so a crashed shard is not recovered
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
