apiVersion: faultline/v2
name: keys-04
seed: 1
params: {}
topology:
  partitions: 7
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
    misses: 2
    rebuttal: 6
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
    order: ring-hash
    pause: 500ms
    majority: true
    registry: { registers: partitions, tick: 10ms, cooldown: 1s, first: after-cooldown, late: 1s }
    committee: { size: 7, timeout: 5s, quorum: tolerance-plus-one }
    handover: { state: replicated, answerTimeout: 1s }
phases: { warmup: 0ms, chaos: 8s, quiet: 0ms, verify: 0ms }
faults:
  - at: 0ms
    lying-votes: { nodes: [n0, n1], times: 1 }
  - at: 0ms
    lying-votes: { nodes: [n2], times: 4 }
script:
  - at: 1s
    propose: { by: n4, sound: true, later: 0ms }
  - at: 2s
    propose: { by: n4, sound: false, later: 0ms }
  - at: 2s
    propose: { by: n4, sound: true, later: 1s }
expect:
  always: []
  promises: all
  breaks: []
  tolerates: []
  never: []
  sometimes: []
  eventually: []
  observed:
    - at: 1s
      proposal-decided: { node: n4, number: 1, outcome: approved }
    - at: 1s
      proposal-decided: { node: n4, number: 1, outcome: done }
    - at: 2s
      proposal-decided: { node: n4, number: 2, outcome: rejected }
  order: []
  slo: 1s
thresholds: {}
limits: { events: 50000000 }
observe: { messages: true }
