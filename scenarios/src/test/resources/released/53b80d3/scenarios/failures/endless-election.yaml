# One of three links is cut. The member that cannot hear the leader starts an election, and the member in the middle
# votes for it. Now the former leader cannot hear the new one. Leadership alternates forever although a majority is up.
# This is how a partial switch failure took down an etcd cluster at Cloudflare for hours in November 2020. Pre-vote and
# leader stickiness prevent it (Jensen, Howard and Mortier, Examining Raft's behaviour during partial network failures,
# HAOC 2021).
apiVersion: faultline/v2
name: endless-election
about: one of three links is cut, and the members at its ends depose each other as leader forever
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
