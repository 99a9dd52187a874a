apiVersion: faultline/v2
name: alone
about: custom actors only; the node of the canary that gets no response crashes
topology: { partitions: 0, nodes: 3, network: { latency: 1ms..3ms } }
protocol:
  actors:
    Tweety: { class: com.acme.Canary, node: n0, calls: Lola }
    Lola: { class: com.acme.Canary, node: n1 }
phases: { warmup: 5s, chaos: 30s, quiet: 10s }
faults:
  - during: 10s..12s
    message-loss: { messages: [own.Answer] }
  - during: 11s..20s
    crash: { nodes: { role: com.acme.LonelyCanary } }
expect:
  always: [com.acme.CanariesAreHeard(misses=3)]
  observed:
    - { at: 11s, node-crashed: { node: n0 } }
  eventually:
    - com.acme.CanariesSing: { within: 1s }
