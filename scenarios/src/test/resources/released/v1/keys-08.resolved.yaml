apiVersion: faultline/v2
name: keys-08
seed: 1
params: {}
topology:
  partitions: 2
  names: []
  entities: 1000
  regions: []
  zones: 1
  racks: 1
  network: { latency: 20ms, roundTrips: {}, jitter: 0ms, loss: 0%, retransmit: 200ms }
  startJitter: 0ms
  inStep: true
  buckets: { count: 2, replicas: 0, apart: rack, rebuildAfter: 1m }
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
  leadership: fixed
  migration:
    policy: presumed-abort
    phase: 100ms
    total: 300ms
    retry: 5ms
    retries: 10
    remember: 5m
    prepare: 0ms
    write: 0ms
    every: 80ms..120ms
phases: { warmup: 0ms, chaos: 1s, quiet: 0ms, verify: 0ms }
faults: []
script:
  - at: 0ms
    migrate: { bucket: 0, from: P0, to: P1 }
expect:
  always: []
  promises: all
  breaks: []
  tolerates: []
  never: []
  sometimes: []
  eventually:
    - buckets-served: { within: auto }
  observed:
    - at: 20ms
      migration-promised: { partition: P1 }
    - at: 40ms
      migration-committed: {}
    - at: 40ms
      bucket-released: { partition: P0 }
    - at: 60ms
      bucket-taken: { partition: P1, epoch: 2 }
    - at: 80ms
      migration-finished: { took: 80ms }
    - count: 1
      bucket-taken: {}
  order: []
  slo: 1s
thresholds: {}
limits: { events: 50000000 }
observe: { messages: true }
