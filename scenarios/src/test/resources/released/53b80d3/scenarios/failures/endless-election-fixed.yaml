# failures/endless-election with pre-vote and leader stickiness.
apiVersion: faultline/v2
name: endless-election-fixed
about: members refuse to vote while they hear from a leader, so a cut link does not change the leader
topology:
  partitions: 3
  network: { latency: 1ms..5ms }
protocol:
  leadership: { kind: election, heartbeat: 100ms, timeout: 500ms..1s, preVote: true, loyalty: 500ms, first: n0 }
phases: { chaos: 20s, quiet: 100s }
faults:
  - at: 5s
    partial-split: { one: [n0], other: [n2] }
observe: { messages: false }
expect:
  never: [election-livelock, split-brain]
