apiVersion: faultline/v2
name: keys-09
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
  buckets: { count: 3, replicas: 1, rebuildAfter: 1m }
protocol:
  detector:
    kind: heartbeat-timeout
    heartbeat: 5s
    suspect: 9s
    failure: 14s
    check: 5s
    watch: coordinator
  suspicion: { policy: confirming, strikes: 2, confirm: 5s, poll: 0ms, healing: by-recovery }
  quorum: strict-majority
  census: { suspected: inactive, denominator: static }
  recovery:
    strategy: { kind: failover, promote: 5s, cooldown: 5m, fencing: epoch, awaitsReturn: true }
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
phases: { warmup: 0ms, chaos: 450s, quiet: 0ms, verify: 0ms }
faults:
  - at: 102s
    crash: { partitions: [P0], nodes: [] }
  - at: 202s
    crash: { partitions: [P1], nodes: [] }
script: []
expect:
  always: []
  promises: all
  breaks: []
  tolerates: []
  never: []
  sometimes: [recovery-completed]
  eventually: []
  observed:
    - at: 2m
      bucket-taken: { bucket: 0, partition: P1 }
    - at: 215s
      recovery-held-back: { partition: P1, brake: cooldown }
    - at: 425s
      bucket-taken: { bucket: 0 }
    - at: 2m
      bucket-taken: { bucket: 0, partition: P1, behind: 20s }
  order: []
  slo: 1s
thresholds: { orphaned.time: [max=223s] }
limits: { events: 50000000 }
observe: { messages: true }
