# One link of three is cut. Whoever does not hear the leader wants to lead itself, and the member in the middle votes for
# it; then the other one does not hear the leader. So the lead goes to and fro for ever, although a majority is up. This
# is how a switch that failed in part took a cluster of etcd at Cloudflare down for hours in November 2020. What helps
# is to ask first, and not to vote against a leader who is there (Jensen, Howard and Mortier, Examining Raft's behaviour
# during partial network failures, HAOC 2021).
apiVersion: faultline/v2
name: endless-election
about: one of three links is cut, and its two ends replace each other as leader for ever
topology:
  partitions: 3
  network: { latency: 1ms..5ms }
protocol:
  leadership: { kind: election, heartbeat: 100ms, timeout: 500ms..1s, first: n0 }
phases: { chaos: 20s, quiet: 100s }
faults:
  - at: 5s
    partial-split: { one: [n0], other: [n2] }
observe: { messages: false }
expect:
  never: [election-livelock, split-brain]
