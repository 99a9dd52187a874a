apiVersion: faultline/v2
name: sc-11-gives-up
about: "where recovery must not go ahead with operations in flight, it fails and tries again until they are done"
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
  suspicion: { policy: counting, strikes: 2, confirm: 5s, poll: 0ms, healing: by-recovery }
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
    onPauseTimeout: abort
    inProgress: holders-and-waiters
    drain: every-return
    requeueEscalated: false
    scope: whole
    rebalancingPerRound: false
  handlers: {}
  actors: {}
  leadership: fixed
phases: { warmup: 0ms, chaos: 10s, quiet: 0ms, verify: 0ms }
faults: []
script:
  - at: 400ms
    operation: { partition: P0, service: 7s }
  - at: 550ms
    report: { partitions: [P2], kind: barrier-timeout, times: 2 }
  - at: 600ms
    operation: { partition: P1, service: 1ms }
  - at: 1s
    operation: { partition: P1, service: 1ms }
  - at: 5800ms
    operation: { partition: P1, service: 1ms }
expect:
  always: []
  promises: all
  breaks: []
  tolerates: []
  never: []
  sometimes: []
  eventually: []
  observed:
    - at: 550ms
      status-changed: { partition: P2, to: failed }
    - at: 550ms
      paused: {}
    - at: 600ms
      by: P1
      operation-rejected: { partition: P1 }
    - at: 1s
      by: P1
      operation-rejected: { partition: P1 }
    - at: 5550ms
      pause-timed-out: { in-flight: 1 }
    - at: 5550ms
      attempt-finished: { partition: P2, attempt: 1, succeeded: false }
    - at: 5550ms
      resumed: { paused: 5s }
    - at: 5550ms
      retry-scheduled: { partition: P2, attempt: 1, backoff: 100ms }
    - at: 5650ms
      paused: {}
    - at: 5800ms
      operation-rejected: { partition: P1 }
    - at: 7400ms
      operation-completed: { partition: P0, latency: 7s }
    - at: 7400ms
      quiesced: { waited: 1750ms }
    - at: 7400ms
      phase-entered: { partition: P2, phase: detecting, attempt: 2 }
    - at: 7450ms
      phase-entered: { partition: P2, phase: redistributing, attempt: 2 }
    - at: 7550ms
      phase-entered: { partition: P2, phase: rebalancing, attempt: 2 }
    - at: 7625ms
      phase-entered: { partition: P2, phase: validating, attempt: 2 }
    - at: 7625ms
      phase-entered: { partition: P2, phase: complete, attempt: 2 }
    - at: 7625ms
      attempt-finished: { partition: P2, attempt: 2, succeeded: true, inconsistent: false }
    - at: 7625ms
      resumed: { paused: 1975ms }
    - count: 5
      phase-entered: {}
    - count: 3
      operation-rejected: {}
    - count: 2
      paused: {}
  order: []
  slo: 1s
thresholds: { recovery.latency: [max=7075ms], attempts: ["=2"] }
limits: { events: 50000000 }
observe: { messages: true }
