apiVersion: faultline/v2
name: sc-21-receiver
about: "broadcasts are lost, come twice, or are late; who receives them notices each"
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
    registry: { registers: nothing, tick: 10ms, cooldown: 1s, first: at-once, late: 1s }
    handover: { state: replicated, answerTimeout: 1s }
phases: { warmup: 0ms, chaos: 9s, quiet: 0ms, verify: 0ms }
faults:
  - during: 1s..1500ms
    message-loss: { chance: 100%, messages: [topology-update], from: [], to: [n2] }
  - during: 3s..3500ms
    message-duplication:
      chance: 100%
      copies: 1
      late: 0ms
      messages: [topology-update]
      from: []
      to: [n1]
  - during: 5s..5500ms
    message-delay: { extra: 1001ms, messages: [topology-update], from: [], to: [n1] }
script:
  - at: 5ms
    register: { node: n0, units: [a] }
  - at: 1100ms
    register: { node: n0, units: [b] }
  - at: 2200ms
    register: { node: n0, units: [c] }
  - at: 3300ms
    register: { node: n0, units: [d] }
  - at: 5300ms
    register: { node: n0, units: [e] }
expect:
  always: []
  promises: all
  breaks: []
  tolerates: []
  never: []
  sometimes: []
  eventually: []
  observed:
    - count: 3
      topology-flawed: {}
    - at: 2200ms
      topology-flawed: { node: n2, from: n0, number: 3, flaw: gap }
    - at: 3300ms
      topology-flawed: { node: n1, number: 4, flaw: repeated }
    - at: 6301ms
      topology-flawed: { node: n1, number: 5, flaw: late }
  order: []
  slo: 1s
thresholds: {}
limits: { events: 50000000 }
observe: { messages: true }
