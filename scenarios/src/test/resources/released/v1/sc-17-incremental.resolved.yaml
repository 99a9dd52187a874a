apiVersion: faultline/v2
name: sc-17-incremental
about: "three of four checkpoints hold what has changed only, and are read one after another"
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
  detector:
    kind: heartbeat-timeout
    heartbeat: 1s
    suspect: 3s
    failure: 5s
    check: 1s
    watch: coordinator
  suspicion: { policy: confirming, strikes: 2, confirm: 5s, poll: 0ms, healing: by-recovery }
  quorum: strict-majority
  census: { suspected: inactive, denominator: static }
  recovery:
    strategy:
      kind: restore
      checkpoints:
        interval: 5m
        blocking: false
        duration: 0ms
        state: 1GB
        changes: 1MB/s
        fullEvery: 4
        disk: 100MB/s
        timeoutWaits: true
        retention: 7d
        restart: 0ms
      timeout: 5m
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
phases: { warmup: 0ms, chaos: 1100s, quiet: 0ms, verify: 0ms }
faults:
  - at: 1000s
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
    - at: 10s
      checkpoint-written: { partition: P1, number: 1, took: 10s }
    - at: 303s
      checkpoint-written: { partition: P1, number: 2, took: 3s }
    - at: 903s
      checkpoint-written: { partition: P1, number: 4, took: 3s }
    - count: 1
      state-restored: { partition: P1, number: 4, lost: 100s, after: 24s, bytes: 1900000000 }
  order: []
  slo: 1s
thresholds:
  state.lost: [max=100s, count=1]
  checkpoint.duration: [max=10s]
  restore.time: [max=24s]
limits: { events: 50000000 }
observe: { messages: true }
