# parameter service was 25ms
apiVersion: faultline/v2
name: overload-cascade
about: "one crash; moving its entities keeps clients waiting, who come back all at once, and healthy partitions are failed for being busy"
seed: 1
params: {}
topology:
  partitions: 6
  names: []
  entities: 1000
  regions: []
  zones: 1
  racks: 1
  network: { latency: 1ms..2ms, roundTrips: {}, jitter: 0ms, loss: 0%, retransmit: 200ms }
  startJitter: 0ms..200ms
  inStep: true
protocol:
  detector:
    kind: heartbeat-timeout
    heartbeat: 200ms
    suspect: 1s
    failure: 2s
    check: 100ms
    watch: coordinator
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
    transfer: { entitySize: 10KB, bandwidth: 10MB/s, ingest: 2ms, batch: 100 }
    rebalancingPerRound: false
  handlers: {}
  actors: {}
  leadership: fixed
workload:
  rate: 34/s
  service: exponential(mean=25ms)
  discipline: queue
  onReject: { kind: retry, after: 100ms }
  writes: 100%
  schedule: []
  from: []
  arrivals: random
phases: { warmup: 5s, chaos: 5s, quiet: 15s, verify: 0ms }
faults:
  - at: 1s
    crash: { partitions: [P2], nodes: [] }
script: []
expect:
  always: []
  promises: all
  breaks: [no-false-failure, no-premature-escalation]
  tolerates: []
  never: [recovery-failed]
  sometimes: [recovery-completed, partition-failed, quorum-lost, recovery-escalated]
  eventually: []
  observed:
    - count: 1
      node-crashed: {}
    - count: 1
      attempt-finished: { succeeded: true }
    - count: 0
      quorum-restored: {}
  order:
    - - node-crashed: { node: n2 }
      - status-changed: { partition: P2, to: failed }
      - transfer-completed: { partition: P2, phase: redistributing, entities: 1000 }
      - transfer-completed: { partition: P2, phase: rebalancing, entities: 1000 }
      - resumed: {}
      - quorum-lost: {}
      - escalated: { cause: quorum-lost }
  slo: 1s
thresholds: { false.failures: [">=3"], quorum.losses: [">=3"], pause.duration: ["min>3s"] }
limits: { events: 50000000 }
observe: { messages: false }
