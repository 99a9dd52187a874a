apiVersion: faultline/v2
name: keys-05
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
  detector:
    kind: swim
    heartbeat: 1s
    timeout: 500ms
    helpers: 3
    order: shuffled
    suspicion: 4
    lifeguard: { health: 8, longest: 6, buddy: true }
    gossip: 200ms
    fanOut: 3
    interest: { kind: counted, factor: 4 }
    words: 10
    sync: 30s
    members: partitions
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
  leadership:
    kind: lowest-id
    presence: { heartbeat: 1s, timeout: 5s, majority: true }
    handover: { state: replicated, answerTimeout: 1s }
  peers:
    heartbeat: 5s
    silence: 15s
    quorum: bft067
    detect: 10s
    manage: 5s
    limit: 5m
    attempts: 3
    strictMajority: false
    strikes: 3
    merge: grow-only
    introduced: true
phases: { warmup: 0ms, chaos: 40s, quiet: 0ms, verify: 0ms }
faults: []
script:
  - at: 0ms
    strike: { by: n0, against: n4 }
  - at: 10s
    strike: { by: n0, against: n4 }
  - at: 20s
    strike: { by: n0, against: n4 }
  - at: 30s
    strike: { by: n0, against: n4 }
  - at: 30s
    incident: { by: n0, trouble: message-loss, nodes: [n4], stuck: true }
expect:
  always: []
  promises: all
  breaks: []
  tolerates: []
  never: []
  sometimes: []
  eventually: []
  observed:
    - between: 0ms..19s
      count: 0
      peers-excluded: {}
    - at: 20s
      count: 4
      peers-excluded: { remedy: exclusion, left: 4, needed: 3 }
    - count: 4
      peers-excluded: {}
    - at: 25s
      count: 4
      incident-solved: { remedy: exclusion }
    - count: 4
      incident-found: { trouble: cheating }
  order: []
  slo: 1s
thresholds: {}
limits: { events: 50000000 }
observe: { messages: true }
