apiVersion: faultline/v2
name: keys-10
seed: 1
params: {}
topology:
  partitions: 12
  names: []
  entities: 1000
  regions: []
  zones: 3
  racks: 1
  network: { latency: 1ms..5ms, roundTrips: {}, jitter: 0ms, loss: 0%, retransmit: 200ms }
  startJitter: 0ms..400ms
  inStep: true
protocol:
  detector:
    kind: heartbeat-timeout
    heartbeat: 500ms
    suspect: 2s
    failure: 5s
    check: 100ms
    watch: { kind: ring, neighbours: 5, accusers: 1 }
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
  leadership: fixed
phases: { warmup: 0ms, chaos: 50s, quiet: 20s, verify: 0ms }
faults:
  - during: 5s..48s
    crash:
      partitions: []
      nodes: { zones: [z1] }
script: []
expect:
  always: []
  promises: all
  breaks: []
  tolerates: [redistribution-at-rest, live-owners]
  never: []
  sometimes: [partition-failed]
  eventually: []
  observed: []
  order: []
  slo: 1s
thresholds: { detection.latency: ["max<6s"] }
limits: { events: 50000000 }
observe: { messages: false }
