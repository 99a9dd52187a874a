apiVersion: faultline/v2
name: views
about: members agree on a membership view, so a lying member cannot hide a crash
topology: { partitions: 30, network: { latency: 1ms..5ms } }
protocol:
  detector: { kind: views, tolerance: 2, round: 500ms, misses: 2, rebuttal: 6, check: 2 }
  leadership: { kind: view-order, order: sorted-id }
  recovery: { stops: all, starts: any, keepsPermit: true, lockTimeout: 5s }
phases: { chaos: 120s, quiet: 60s }
faults:
  - at: 10s
    crash: { nodes: [n0] }
  - during: 30s..32500ms
    pause: { nodes: [n4] }
  - during: 45s..60s
    message-loss: { chance: 30%, from: [n7] }
  - during: 70s..100s
    cover-up: { nodes: [n2], partitions: [P9] }
  - at: 75s
    crash: { nodes: [n9] }
