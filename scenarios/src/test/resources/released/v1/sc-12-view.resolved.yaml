apiVersion: faultline/v2
name: sc-12-view
about: "the same split, but whoever has failed is counted no longer, and both sides take themselves for the quorum"
seed: 1
params: {}
topology:
  partitions: 5
  names: []
  entities: 1000
  regions: []
  zones: 1
  racks: 1
  network: { latency: 0ms, roundTrips: {}, jitter: 0ms, loss: 0%, retransmit: 200ms }
  startJitter: 0ms
  inStep: true
protocol:
  suspicion: { policy: confirming, strikes: 2, confirm: 5s, poll: 0ms, healing: by-recovery }
  quorum: strict-majority
  census: { suspected: inactive, denominator: view }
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
    scope: whole
    rebalancingPerRound: false
  handlers: { A: n0, B: n3 }
  actors: {}
  leadership: fixed
phases: { warmup: 0ms, chaos: 10s, quiet: 0ms, verify: 0ms }
faults:
  - during: 1s..9s
    network-split: { groups: [[n0, n1, n2, coordinator], [n3, n4]], oneWay: false, messages: [] }
script:
  - at: 3s
    suspect: { partitions: [P3, P4], by: A }
  - at: 3s
    suspect: { partitions: [P0, P1, P2], by: B }
  - at: 6s
    confirm: { partitions: [P3, P4], by: A }
  - at: 6s
    confirm: { partitions: [P0, P1, P2], by: B }
expect:
  always: []
  promises: all
  breaks: [no-split-brain]
  tolerates: []
  never: [partition-suspected]
  sometimes: []
  eventually: []
  observed:
    - at: 1s
      handlers-parted: { one: A, other: B }
    - at: 9s
      handlers-met: { one: A, other: B }
    - at: 6s
      by: A
      view-judged: { partition: P3, state: 1, active: 3, total: 4 }
    - at: 6s
      by: A
      view-judged: { partition: P4, state: 1, active: 3, total: 3 }
    - at: 6s
      by: B
      view-judged: { partition: P0, state: 3, active: 2, total: 4 }
    - at: 6s
      by: B
      view-judged: { partition: P1, state: 1, active: 2, total: 3 }
    - at: 6s
      by: B
      view-judged: { partition: P2, state: 1, active: 2, total: 2 }
    - at: 6s
      by: B
      view-quorum-restored: { active: 2, total: 3 }
  order: []
  slo: 1s
thresholds:
  dual.primary: [count=1, max=3s]
  conflicting.recoveries: ["=4"]
  view.disagreement: ["=1"]
limits: { events: 50000000 }
observe: { messages: true }
