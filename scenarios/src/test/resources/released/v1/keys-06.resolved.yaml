apiVersion: faultline/v2
name: keys-06
seed: 1
params: {}
topology:
  partitions: 30
  names: []
  entities: 1000
  regions: []
  zones: 1
  racks: 1
  network: { latency: 1ms..5ms, roundTrips: {}, jitter: 0ms, loss: 0%, retransmit: 200ms }
  startJitter: 0ms
  inStep: true
protocol:
  detector:
    kind: heartbeat-timeout
    heartbeat: 500ms
    suspect: 2s
    failure: 5s
    check: 100ms
    watch: coordinator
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
    kind: lowest-id
    presence: { heartbeat: 1s, timeout: 5s, majority: false }
    handover: { state: replicated, answerTimeout: 1s }
phases: { warmup: 0ms, chaos: 2m, quiet: 1m, verify: 0ms }
faults:
  - at: 10s
    crash: { partitions: [], nodes: [n0] }
  - during: 30s..32500ms
    pause: { nodes: [n4] }
  - during: 45s..1m
    message-loss: { chance: 30%, messages: [], from: [n7], to: [] }
  - during: 70s..100s
    cover-up: { nodes: [n2], partitions: [P9] }
  - at: 75s
    crash: { partitions: [], nodes: [n9] }
script: []
expect:
  always: []
  promises: all
  breaks: []
  tolerates: []
  never: []
  sometimes: []
  eventually: []
  observed: []
  order: []
  slo: 1s
thresholds: {}
limits: { events: 50000000 }
observe: { messages: true }
