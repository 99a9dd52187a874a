apiVersion: faultline/v2
name: keys-03
seed: 1
params: {}
topology:
  partitions: 9
  names: []
  entities: 1000
  regions: []
  zones: 1
  racks: 3
  network: { latency: 500us..2ms, roundTrips: {}, jitter: 0ms, loss: 0%, retransmit: 200ms }
  startJitter: 0ms..6s
  inStep: true
protocol:
  detector:
    kind: heartbeat-timeout
    heartbeat: 6s
    suspect: 20s
    failure: 20s
    check: 1s
    watch:
      kind: full-mesh
      accusers: 2
      votes: { valid: 150s, every: 5s, clock: receiver, withdrawn: true, waits: 0ms, way: alone }
  suspicion: { policy: confirming, strikes: 2, confirm: 5s, poll: 0ms, healing: by-heartbeat }
  barrier:
    timeout: 5s
    opens: first-arrival
    work: 100ms
    gap: 0ms
    onDeadline: break
    poll: 0ms
  quorum: ungated
  census: { suspected: inactive, denominator: static }
  recovery:
    strategy: phased
    phases: { detecting: 50ms, redistributing: 100ms, rebalancing: 75ms, validating: 0ms }
    phaseFailure: 0%
    timeout: 30s
    answerTimeout: 5s
    maxConcurrent: 2
    contention: queue
    agreement: none
    lockTimeout: 5s
    onLockTimeout: put-off
    keepsPermit: true
    attempts: 3
    backoff: { base: 100ms, factor: 2, cap: 1h, jitter: none }
    stops: all
    starts: any
    pause: counted
    pauseTimeout: 5s
    onPauseTimeout: proceed
    inProgress: holders-and-waiters
    drain: every-return
    requeueEscalated: false
    scope: { kind: rolling, batch: 200, gap: 0ms }
    rebalancingPerRound: false
  monitor:
    poll: 1s
    history: 100
    limits:
      failed: 1
      suspected: 0
      detection: 500ms
      recovery: 30s
      success: 50%
      queued: 5
      healthy: 50%
      failedAttempts: 5
      draining: 5s
      healthyPolls: 0%
    raiseAfter: 4
    clearAfter: 1
    slack: 0%
  dependencies:
    of: { P1: [P0] }
    depth: 10
    cooldown: 1s
    rejoin: 30s
  members:
    declaredFailed: refute
    returns: at-once
    patience: { times: 5, within: 10m }
  handlers: {}
  actors: {}
  leadership: fixed
workload:
  rate: 10/s
  service: 1ms
  discipline: queue
  onReject: skip
  writes: 100%
  schedule: []
  from: [n0, n4]
  arrivals: random
phases: { warmup: 0ms, chaos: 15m, quiet: 5m, verify: 0ms }
faults:
  - during: 1m..15m
    rack-split: { racks: [r1], messages: [heartbeat] }
  - during: 1m..6m
    partial-split: { one: [n0, n1, n2], other: [n3, n4], messages: [] }
  - during: 30s..32500ms
    pause: { nodes: [n4] }
  - during: 45s..1m
    message-loss: { chance: 30%, messages: [], from: [n7], to: [] }
  - every: 1m
    for: 8s..12s
    within: 0ms..9m
    isolation:
      nodes: { mode: one }
      direction: both
      messages: []
  - during: 3s..25s
    flapping: { nodes: [n5], down: 3s, up: 1s, by: pause }
  - during: 5s..38s
    clogged-link:
      clog: 4s
      free: 600ms
      messages: [heartbeat]
      from: [n0, n1, n2, n3, n4, n5]
      to: []
  - during: 1s..9s
    network-split: { groups: [[n0, n1, n2, coordinator], [n3, n4]], oneWay: true, messages: [] }
  - during: 601s..602s
    disk-corruption: { nodes: [n1] }
script: []
expect:
  always: []
  promises: all
  breaks: []
  tolerates: [no-false-failure, live-owners]
  never: []
  sometimes: []
  eventually: []
  observed:
    - at: 1s
      proposal-decided: { node: n4, number: 1, outcome: approved }
    - at: 335s
      remedy-failed: { remedy: wait-for-heal }
    - at: 945s
      incident-given-up: {}
    - at: 7510ms
      peers-known: { peer: n4, count: 7 }
    - at: 14m
      move-begun: { node: n1 }
    - at: 1000s
      failure-avoided: { node: n1 }
    - at: 700s
      checkpoint-aborted: { partition: P1, number: 3, cause: crashed }
    - at: 215s
      recovery-held-back: { partition: P1, brake: cooldown }
    - at: 5m
      checkpoint-skipped: { partition: P1, writing: 1 }
    - at: 1000s
      failure-missed: { node: n1 }
    - at: 6s
      proposal-decided: { node: n4, outcome: timed-out, votes: 3 }
  order:
    - - status-changed: { partition: P2, to: failed }
      - attempt-finished: { partition: P2, succeeded: true }
      - status-changed: { partition: P3, to: failed }
      - attempt-finished: { partition: P3, succeeded: true }
      - status-changed: { partition: P4, to: failed }
      - attempt-finished: { partition: P4, succeeded: true }
      - status-changed: { partition: P0, to: failed }
      - attempt-finished: { partition: P0, succeeded: true }
      - status-changed: { partition: P1, to: failed }
      - attempt-finished: { partition: P1, succeeded: true }
      - status-changed: { partition: P2, to: failed }
    - - status-changed: { partition: P1, to: failed }
      - status-changed: { partition: P3, to: failed }
      - status-changed: { partition: P5, to: failed }
      - phase-entered: { partition: P1, phase: complete }
      - resumed: {}
      - paused: {}
      - phase-entered: { partition: P3, phase: complete }
      - phase-entered: { partition: P5, phase: complete }
  slo: 1s
thresholds: { false.failures: ["<60"] }
limits: { events: 50000000 }
observe: { messages: false }
