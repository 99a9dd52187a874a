apiVersion: faultline/v2
name: slow-write
about: in MicroRaft 0.9, a write sent immediately after a linearizable read waits for the next heartbeat
topology: { partitions: 0, nodes: 6, network: { latency: 1ms..3ms } }
protocol:
  actors:
    A: { class: com.acme.raft.Member, node: n0 }
    B: { class: com.acme.raft.Member, node: n1 }
    C: { class: com.acme.raft.Member, node: n2 }
    D: { class: com.acme.raft.Member, node: n3 }
    E: { class: com.acme.raft.Member, node: n4 }
    Client: { class: com.acme.raft.Client, node: n5, waits: false }
phases: { warmup: 10s, chaos: 60s }
thresholds:
  com.acme.raft.WriteLatency: ["p99>500ms"]
