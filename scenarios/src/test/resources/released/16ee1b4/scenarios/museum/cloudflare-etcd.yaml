# A switch forwards some packets and not others. So one of three members does not hear the leader, and asks for votes;
# the one in the middle votes for it. Then the other end does not hear the leader. The incident is told by
# './faultline museum show cloudflare-etcd'.
apiVersion: faultline/v2
name: cloudflare-etcd
about: a switch fails in part, one link of three is cut, and no leader stays
topology: { partitions: 3, network: { latency: 500us..2ms } }
protocol:
  leadership: { kind: election, heartbeat: 100ms, timeout: 1s..2s, resign: 1s, first: n2 }
phases: { chaos: 10s, quiet: 60s }
faults:
  - at: 5s
    partial-split: { one: [n0], other: [n2] }
observe: { messages: false }
expect:
  never: [election-livelock, split-brain]
