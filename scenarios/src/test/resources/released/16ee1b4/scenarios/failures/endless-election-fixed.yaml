# failures/endless-election, but a member asks first if it would be elected, and votes for no other while it hears a leader.
apiVersion: faultline/v2
name: endless-election-fixed
about: members that hear a leader vote for no other, so the leader stays although a link is cut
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
