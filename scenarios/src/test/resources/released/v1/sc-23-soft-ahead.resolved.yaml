apiVersion: faultline/v2
name: sc-23-soft-ahead
about: "whoever is ahead counts, so a straggler finds the others ahead and need not wait, and who comes early need not come again"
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
  suspicion: { policy: counting, strikes: 2, confirm: 5s, poll: 0ms, healing: by-recovery }
  barrier: { timeout: 200ms, opens: first-arrival, gap: 0ms, onDeadline: proceed, poll: 1ms }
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
  leadership: fixed
phases: { warmup: 0ms, chaos: 5s, quiet: 0ms, verify: 0ms }
faults: []
script:
  - at: 0ms
    arrive: { partitions: [P0, P1] }
  - at: 250ms
    arrive: { partitions: [P0, P1] }
  - at: 300ms
    arrive: { partitions: [P2] }
  - at: 400ms
    arrive: { partitions: [P2] }
  - at: 450ms
    arrive: { partitions: [P2] }
  - at: 500ms
    arrive: { partitions: [P0, P1] }
expect:
  always: []
  promises: all
  breaks: []
  tolerates: []
  never: [round-broken, partition-suspected]
  sometimes: []
  eventually: []
  observed:
    - at: 201ms
      round-went-on: { round: 1, missing: [P2] }
    - at: 250ms
      round-opened: { round: 2, expected: 3 }
    - between: 300ms..399ms
      count: 0
      round-completed: {}
    - at: 400ms
      round-completed: { round: 2, took: 150ms, last: P2 }
    - at: 450ms
      round-opened: { round: 3 }
    - at: 500ms
      round-completed: { round: 3, took: 50ms, last: P1 }
    - count: 1
      round-went-on: {}
    - count: 2
      round-completed: {}
  order: []
  slo: 1s
thresholds: {}
limits: { events: 50000000 }
observe: { messages: true }
