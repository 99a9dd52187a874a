apiVersion: faultline/v2
name: raft
about: the leader of a MicroRaft group crashes, is isolated, cannot send, cannot receive and is paused
topology: { partitions: 0, nodes: 6, network: { latency: 1ms..3ms } }
protocol:
  actors:
    A: { class: com.acme.raft.Member, node: n0 }
    B: { class: com.acme.raft.Member, node: n1 }
    C: { class: com.acme.raft.Member, node: n2 }
    D: { class: com.acme.raft.Member, node: n3 }
    E: { class: com.acme.raft.Member, node: n4 }
    Client: { class: com.acme.raft.Client, node: n5 }
phases: { warmup: 10s, chaos: 60s, quiet: 20s }
faults:
  - during: 5s..10s
    crash: { nodes: { role: io.faultline.model.program.Plays(role=leader) } }
  - during: 15s..20s
    isolation: { nodes: { role: io.faultline.model.program.Plays(role=leader) } }
  - during: 25s..30s
    isolation: { nodes: { role: io.faultline.model.program.Plays(role=leader) }, direction: out }
  - during: 35s..43s
    isolation: { nodes: { role: io.faultline.model.program.Plays(role=leader) }, direction: in }
  - during: 45s..50s
    pause: { nodes: { role: io.faultline.model.program.Plays(role=leader) } }
expect:
  always: [com.acme.raft.OneLeaderATerm, linearizable]
  eventually: [{ com.acme.raft.WritesGoOn: { within: 10s } }]
