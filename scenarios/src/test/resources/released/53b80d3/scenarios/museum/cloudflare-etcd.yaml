# A switch forwards some packets and drops others. One of three members cannot hear the leader and requests votes, and
# the member in the middle votes for it. Now the former leader cannot hear the new one.
# For the incident, see './faultline museum show cloudflare-etcd'.
apiVersion: faultline/v2
name: cloudflare-etcd
about: a switch partially fails, one of three links is cut, and no leader lasts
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
