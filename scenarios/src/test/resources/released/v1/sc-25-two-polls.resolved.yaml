apiVersion: faultline/v2
name: sc-25-two-polls
about: "a recovery of 1.7 s is seen by two polls, which makes one alert that fires twice"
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
  suspicion: { policy: confirming, strikes: 2, confirm: 1s, poll: 0ms, healing: by-recovery }
  quorum: strict-majority
  census: { suspected: inactive, denominator: static }
  recovery:
    strategy: phased
    phases: { detecting: 100ms, redistributing: 500ms, rebalancing: 1s, validating: 100ms }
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
  monitor:
    poll: 1s
    history: 100
    limits:
      failed: 0
      suspected: 2
      detection: 2s
      recovery: 5s
      success: 90%
      queued: 5
      healthy: 50%
      failedAttempts: 5
      draining: 5s
      healthyPolls: 0%
    raiseAfter: 1
    clearAfter: 1
    slack: 0%
  handlers: {}
  actors: {}
  leadership: fixed
phases: { warmup: 0ms, chaos: 10s, quiet: 0ms, verify: 0ms }
faults: []
script:
  - at: 1500ms
    report: { partitions: [P1], kind: barrier-timeout, times: 2 }
expect:
  always: []
  promises: all
  breaks: []
  tolerates: []
  never: []
  sometimes: [recovery-completed]
  eventually: []
  observed:
    - at: 4200ms
      status-changed: { partition: P1, to: healthy }
    - at: 3s
      alert-raised: { rule: failed }
    - at: 3s
      alert-fired: { rule: failed }
    - at: 4s
      alert-fired: { rule: failed }
    - at: 5s
      alert-cleared: { rule: failed, polls: 2 }
    - at: 5s
      health-sampled: { level: healthy }
    - count: 2
      alert-fired: {}
    - count: 1
      alert-raised: {}
  order: []
  slo: 1s
thresholds: { alerts: ["=2"], alerts.raised: ["=1"] }
limits: { events: 50000000 }
observe: { messages: true }
