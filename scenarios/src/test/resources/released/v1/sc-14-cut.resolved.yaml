apiVersion: faultline/v2
name: sc-14-cut
about: "the promise is lost, so the owner keeps the bucket, and the other partition is in doubt until it can ask"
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
  buckets: { count: 2, replicas: 0, rebuildAfter: 1m }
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
phases: { warmup: 0ms, chaos: 1s, quiet: 0ms, verify: 0ms }
faults:
  - during: 30ms..500ms
    network-split: { groups: [[n0]], oneWay: false, messages: [] }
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
  eventually: []
  observed:
    - at: 100ms
      migration-aborted: { cause: timeout }
    - at: 560ms
      migration-settled: { partition: P1, outcome: aborted, in-doubt: 540ms }
    - count: 0
      bucket-released: {}
    - count: 0
      bucket-taken: {}
    - count: 0
      bucket-lost: {}
    - count: 4
      message-dropped: { message: migration-inquiry }
  order: []
  slo: 1s
thresholds: {}
limits: { events: 50000000 }
observe: { messages: true }
