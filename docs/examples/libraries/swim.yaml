apiVersion: faultline/v2
name: swim
about: a ScaleCube cluster of five members; one crashes and another is isolated
topology: { partitions: 0, nodes: 5, network: { latency: 1ms..3ms } }
protocol:
  actors:
    A: { class: com.acme.swim.Peer, node: n0 }
    B: { class: com.acme.swim.Peer, node: n1 }
    C: { class: com.acme.swim.Peer, node: n2 }
    D: { class: com.acme.swim.Peer, node: n3 }
    E: { class: com.acme.swim.Peer, node: n4 }
phases: { warmup: 10s, chaos: 120s }
faults:
  - during: 10s..40s
    crash: { nodes: [n2] }
  - during: 60s..100s
    isolation: { nodes: [n3] }
expect:
  observed:
    - { between: 10s..40s, own: { class: com.acme.swim.Peer.Changed, member: C, how: REMOVED }, by: A }
    - { between: 40s..42s, own: { class: com.acme.swim.Peer.Changed, member: C, how: ADDED }, by: A }
    - { between: 60s..100s, own: { class: com.acme.swim.Peer.Changed, member: A, how: REMOVED }, by: D }
