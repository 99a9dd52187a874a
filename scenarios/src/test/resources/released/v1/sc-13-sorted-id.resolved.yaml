apiVersion: faultline/v2
name: sc-13-sorted-id
about: "members that go by one view know its leader without asking anybody; when that leaves, the next one tells all others what runs where"
seed: 1
params: {}
topology:
  partitions: 3
  names: []
  entities: 1000
  regions: []
  zones: 1
  racks: 1
  network: { latency: 0ms, roundTrips: {}, jitter: 0ms, loss: 0%, retransmit: 200ms }
  startJitter: 0ms
  inStep: true
protocol:
  detector:
    kind: views
    tolerance: 2
    round: 0ms
    misses: 1
    rebuttal: 2
    check: 7
    finalise: 3
    committee: 7
    stability: 300ms
  suspicion: { policy: confirming, strikes: 2, confirm: 5s, poll: 0ms, healing: by-recovery }
  quorum: strict-majority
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
    scope: whole
    rebalancingPerRound: false
  handlers: {}
  actors: {}
  leadership:
    kind: view-order
    order: sorted-id
    pause: 500ms
    majority: true
    registry: { registers: partitions, tick: 10ms, cooldown: 1s, first: at-once, late: 1s }
    handover: { state: replicated, answerTimeout: 1s }
phases: { warmup: 0ms, chaos: 3s, quiet: 0ms, verify: 0ms }
faults: []
script:
  - at: 1s
    change-view: { left: [n0], joined: [] }
  - at: 1200ms
    change-view: { left: [n0], joined: [n0] }
  - at: 1800ms
    change-view: { left: [n0, n1, n2], joined: [] }
expect:
  always: []
  promises: all
  breaks: []
  tolerates: [no-false-failure]
  never: []
  sometimes: []
  eventually: []
  observed:
    - at: 0ms
      leader-elected: { node: n0, term: 1 }
    - at: 0ms
      leader-followed: { node: n1, leader: n0 }
    - at: 0ms
      leader-followed: { node: n2, leader: n0 }
    - at: 1s
      leader-elected: { node: n1, term: 2 }
    - at: 1s
      leader-followed: { node: n2, leader: n1, term: 2 }
    - at: 1s
      process-unregistered: { node: n1, process: n0 }
    - at: 1s
      process-unregistered: { node: n2, process: n0 }
    - at: 1s
      topology-broadcast: { node: n1, units: 2 }
    - between: 1s..1499ms
      count: 0
      view-stable: {}
    - at: 1500ms
      view-stable: { node: n1, view: 3 }
    - at: 1800ms
      leader-stepped-down: {}
    - between: 1800ms..3s
      count: 0
      leader-elected: {}
  order: []
  slo: 1s
thresholds: {}
limits: { events: 50000000 }
observe: { messages: true }
