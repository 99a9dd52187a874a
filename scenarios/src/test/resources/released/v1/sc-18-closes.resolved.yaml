apiVersion: faultline/v2
name: sc-18-closes
about: "a recovery keeps a healthy partition from serving; its clients stop asking after five failures, and go on after three trials"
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
  quorum: strict-majority
  census: { suspected: inactive, denominator: static }
  recovery:
    strategy: { kind: noop, delay: 50s }
    phases: { detecting: 50ms, redistributing: 100ms, rebalancing: 75ms, validating: 0ms }
    phaseFailure: 0%
    timeout: 1m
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
workload:
  rate: 1/s
  service: 0ms
  discipline: queue
  onReject: skip
  writes: 100%
  schedule: []
  from: []
  clients:
    timeout: 1s
    retries: 0
    breaker: { failures: 5, reset: 1m, trials: 3 }
  arrivals: regular
phases: { warmup: 0ms, chaos: 80s, quiet: 0ms, verify: 0ms }
faults: []
script:
  - at: 500ms
    report: { partitions: [P1], kind: barrier-timeout, times: 2 }
expect:
  always: []
  promises: all
  breaks: []
  tolerates: []
  never: []
  sometimes: []
  eventually: []
  observed:
    - between: 0ms..5s
      count: 5
      request-failed: { partition: P0, cause: refused }
    - at: 5s
      breaker-changed: { partition: P0, from: closed, to: open }
    - between: 6s..64s
      count: 59
      request-failed: { partition: P0, cause: circuit-open }
    - at: 65s
      breaker-changed: { partition: P0, from: open, to: half-open }
    - at: 65s
      request-answered: { partition: P0 }
    - at: 66s
      request-answered: { partition: P0 }
    - at: 67s
      request-answered: { partition: P0 }
    - at: 67s
      breaker-changed: { partition: P0, from: half-open, to: closed }
    - count: 3
      breaker-changed: { partition: P0 }
  order: []
  slo: 1s
thresholds:
  "breaker.openings{partition:P0}": ["=1"]
  "breaker.duration{partition:P0}": [max=62s, count=1]
  "requests.failed{partition:P0,cause:circuit-open}": ["=59"]
limits: { events: 50000000 }
observe: { messages: true }
