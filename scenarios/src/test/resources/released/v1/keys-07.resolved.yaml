apiVersion: faultline/v2
name: keys-07
seed: 1
params: {}
topology:
  partitions: 5
  names: []
  entities: 1000
  regions: []
  zones: 1
  racks: 1
  network: { latency: 1ms, roundTrips: {}, jitter: 0ms, loss: 0%, retransmit: 200ms }
  startJitter: 0ms
  inStep: true
protocol:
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
    kind: election
    heartbeat: 100ms
    timeout: 1s..2s
    write: 0ms
    overlap: false
    preVote: true
    loyalty: 1s
    resign: 5s
    first: n0
    probation: 0ms
    ineligible: []
    handover: { state: replicated, answerTimeout: 1s }
    flush: { takes: 2ms, blocking: true, every: 30s, onDamage: refuse }
    entries: 20/s
phases: { warmup: 0ms, chaos: 50s, quiet: 10s, verify: 0ms }
faults:
  - during: 10s..40s
    slow-disk: { nodes: [n0], factor: 1000000 }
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
thresholds: { commit.gap: ["max<5s"] }
limits: { events: 50000000 }
observe: { messages: false }
