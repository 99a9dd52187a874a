apiVersion: faultline/v2
name: sc-10-livelock
about: "recoveries that were put off wait for a quorum which only they could restore, until an operator mends one partition"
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
    maxConcurrent: 3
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
    report: { partitions: [P0], kind: barrier-timeout, times: 2 }
  - at: 10ms
    report: { partitions: [P1], kind: barrier-timeout, times: 2 }
  - at: 20ms
    report: { partitions: [P2], kind: barrier-timeout, times: 2 }
  - at: 30ms
    report: { partitions: [P3], kind: barrier-timeout, times: 2 }
  - at: 40ms
    report: { partitions: [P4], kind: barrier-timeout, times: 2 }
  - at: 1s
    operator-heal: { partition: P4 }
expect:
  always: []
  promises: all
  breaks: []
  tolerates: []
  never: []
  sometimes: ["recovery-livelock{parked}"]
  eventually: []
  observed:
    - at: 0ms
      quorum-judged: { partition: P0, state: 1, active: 4, in-progress: 0, total: 5 }
    - at: 10ms
      quorum-judged: { partition: P1, state: 1, active: 3, in-progress: 1, total: 5 }
    - at: 20ms
      quorum-judged: { partition: P2, state: 2, active: 2, in-progress: 2, total: 5 }
    - at: 30ms
      quorum-judged: { partition: P3, state: 2, active: 1, in-progress: 2, total: 5 }
    - at: 40ms
      quorum-judged: { partition: P4, state: 3, active: 0, in-progress: 2, total: 5 }
    - at: 20ms
      quorum-lost: { active: 2, total: 5 }
    - at: 20ms
      queued: { partition: P2, depth: 1 }
    - at: 30ms
      queued: { partition: P3, depth: 2 }
    - at: 40ms
      escalated: { partition: P4, cause: quorum-lost }
    - at: 225ms
      by: "recovery of P0"
      phase-entered: { partition: P0, phase: complete }
    - at: 235ms
      by: "recovery of P1"
      phase-entered: { partition: P1, phase: complete }
    - at: 235ms
      livelock: { depth: 2 }
    - count: 1
      livelock: {}
    - at: 1s
      status-changed: { partition: P4, to: healthy, reason: operator }
    - at: 1s
      quorum-restored: { active: 3, total: 5 }
    - at: 1s
      drained: { count: 2 }
    - at: 1225ms
      by: "recovery of P2"
      phase-entered: { partition: P2, phase: complete }
    - at: 1225ms
      by: "recovery of P3"
      phase-entered: { partition: P3, phase: complete }
    - count: 5
      status-changed: { to: healthy }
    - count: 5
      status-changed: { to: failed }
    - count: 2
      queued: {}
  order:
    - - drained: { count: 2 }
      - lock-granted: { partition: P2 }
      - lock-granted: { partition: P3 }
  slo: 1s
thresholds:
  queued: ["=2"]
  quorum.losses: ["=1"]
  attempts: ["=4"]
  successes: ["=4"]
  escalations: ["=1"]
limits: { events: 50000000 }
observe: { messages: true }
