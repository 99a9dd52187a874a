apiVersion: faultline/v2
name: forgotten-vote
about: members of a MicroRaft group persist neither votes nor logs, and crash repeatedly
params: { disk: false }
topology: { partitions: 0, nodes: 6, network: { latency: 1ms..3ms, loss: 0.5% } }
protocol:
  actors:
    A: { class: com.acme.raft.Member, disk: $disk, node: n0 }
    B: { class: com.acme.raft.Member, disk: $disk, node: n1 }
    C: { class: com.acme.raft.Member, disk: $disk, node: n2 }
    D: { class: com.acme.raft.Member, disk: $disk, node: n3 }
    E: { class: com.acme.raft.Member, disk: $disk, node: n4 }
    Client: { class: com.acme.raft.Client, node: n5 }
phases: { warmup: 5s, chaos: 60s, quiet: 20s }
faults:
  - renewal: { between: exponential(mean=15s), repair: "lognormal(p50=2s,p99=10s)" }
    crash: { nodes: { mode: one, nodes: [n0, n1, n2, n3, n4] } }
  - renewal: { between: exponential(mean=15s), repair: "lognormal(p50=3s,p99=10s)" }
    crash: { nodes: { mode: one, nodes: [n0, n1, n2, n3, n4] } }
  - renewal: { between: exponential(mean=20s), repair: "lognormal(p50=4s,p99=10s)" }
    isolation: { nodes: { mode: minority, nodes: [n0, n1, n2, n3, n4] } }
  - renewal: { between: exponential(mean=20s), repair: "lognormal(p50=4s,p99=10s)" }
    isolation: { nodes: { mode: one, nodes: [n0, n1, n2, n3, n4] }, direction: out }
expect:
  always: [com.acme.raft.OneLeaderATerm, linearizable]
