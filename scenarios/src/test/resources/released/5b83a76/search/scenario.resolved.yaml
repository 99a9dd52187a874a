# by faultline 0.1.0-SNAPSHOT+5b83a76cb466
apiVersion: faultline/v2
name: native
seed: 1
params: {}
programs:
  libraries: []
  stepTime: 0ms
  app:
    command: [sh, "-c", "echo started; sleep 9"]
    directory: ..
    arguments: []
    properties: {}
    environment: {}
  client:
    command: [sh, "-c", "sleep 2; echo call 1: add s a; sleep 0.001; echo call 1 returned"]
    directory: ..
    arguments: []
    properties: {}
    environment: {}
topology:
  partitions: 0
  names: [app, client]
  entities: 1000
  regions: []
  zones: 1
  racks: 1
  network: { latency: 1ms, roundTrips: {}, jitter: 0ms, loss: 0%, retransmit: 200ms }
  startJitter: 0ms
  inStep: false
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
    onLockTimeout: put-off
    keepsPermit: false
    attempts: 3
    backoff: { base: 100ms, factor: 2, cap: 1h, jitter: none }
    stops: failed
    starts: nothing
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
phases: { warmup: 0ms, chaos: 3s, quiet: 0ms, verify: 0ms }
faults:
  - at: 1s
    for: 500ms
    crash: { partitions: [], nodes: [app] }
script: []
expect:
  always: []
  promises: named
  breaks: []
  tolerates: []
  never: []
  sometimes: []
  eventually: []
  observed:
    - count: 1
      printed: { line: started }
  order: []
  slo: 1s
thresholds: {}
limits: { events: 50000000 }
observe: { messages: true }
