apiVersion: faultline/v1
name: keys-03
topology: { partitions: 9, racks: 3, startJitter: 0s..6s, network: { latency: 500us..2ms } }
protocol:
  detector:
    kind: heartbeat-timeout
    heartbeat: 6s
    suspect: 20s
    failure: 20s
    check: 1s
    watch: { kind: full-mesh, accusers: 2, votes: { valid: 150s } }
  suspicion: { healing: by-heartbeat }
  quorum: ungated
  members: { declaredFailed: refute, patience: { times: 5, within: 10m } }
  preset: rabbitmq
  dependencies: { of: { P1: [P0] } }
  monitor: { limits: { suspected: 0, failed: 1, recovery: 30s, success: 50% }, raiseAfter: 4 }
  barrier: { work: 100ms }
  recovery: { scope: { kind: rolling, batch: 200 } }
phases: { chaos: 15m, quiet: 5m }
faults:
  - { during: 1m..15m, rack-split: { racks: [r1], messages: [heartbeat] } }
  - { during: 1m..6m, partial-split: { one: [n0, n1, n2], other: [n3, n4] } }
  - { during: 30s..32500ms, pause: { nodes: [n4] } }
  - { during: 45s..60s, message-loss: { chance: 30%, from: [n7] } }
  - { every: 1m, for: 8s..12s, within: 0s..9m, isolation: { nodes: { mode: one } } }
  - { during: 3s..25s, flapping: { nodes: [n5], down: 3s, up: 1s, by: pause } }
  - { during: 5s..38s, clogged-link: { clog: 4s, free: 600ms, messages: [heartbeat], from: [n0, n1, n2, n3, n4, n5] } }
  - { during: 1s..9s, network-split: { groups: [[n0, n1, n2, coordinator], [n3, n4]], oneWay: true } }
  - { during: 601s..602s, disk-corruption: { nodes: [n1] } }
observe: { messages: false }
expect:
  tolerates: [no-false-failure, live-owners]
  observed:
    - { at: 1s, proposal-decided: { node: n4, number: 1, outcome: approved } }
    - { at: 335s, remedy-failed: { remedy: wait-for-heal } }
    - { at: 945s, incident-given-up: {} }
    - { at: 7510ms, peers-known: { peer: n4, count: 7 } }
    - { at: 840s, move-begun: { node: n1 } }
    - { at: 1000s, failure-avoided: { node: n1 } }
    - { at: 700s, checkpoint-aborted: { partition: P1, number: 3, cause: crashed } }
    - { at: 215s, recovery-held-back: { partition: P1, brake: cooldown } }
    - { at: 300s, checkpoint-skipped: { partition: P1, writing: 1 } }
    - { at: 1000s, failure-missed: { node: n1 } }
    - { at: 6s, proposal-decided: { node: n4, outcome: timed-out, votes: 3 } }
  order:
    - [{ status-changed: { partition: P2, to: failed } }, { attempt-finished: { partition: P2, succeeded: true } }, { status-changed: { partition: P3, to: failed } }, { attempt-finished: { partition: P3, succeeded: true } }, { status-changed: { partition: P4, to: failed } }, { attempt-finished: { partition: P4, succeeded: true } }, { status-changed: { partition: P0, to: failed } }, { attempt-finished: { partition: P0, succeeded: true } }, { status-changed: { partition: P1, to: failed } }, { attempt-finished: { partition: P1, succeeded: true } }, { status-changed: { partition: P2, to: failed } }]
    - [{ status-changed: { partition: P1, to: failed } }, { status-changed: { partition: P3, to: failed } }, { status-changed: { partition: P5, to: failed } }, { phase-entered: { partition: P1, phase: complete } }, { resumed: {} }, { paused: {} }, { phase-entered: { partition: P3, phase: complete } }, { phase-entered: { partition: P5, phase: complete } }]
thresholds: { false.failures: ["<60"] }
workload: { rate: 10/s, service: 1ms, from: [n0, n4] }
