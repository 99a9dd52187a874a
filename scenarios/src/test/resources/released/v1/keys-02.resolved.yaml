apiVersion: faultline/v2
name: keys-02
seed: 1
params: {}
topology:
  partitions: 3
  names: []
  entities: 1000
  regions: []
  zones: 3
  racks: 1
  network: { latency: 0ms, roundTrips: {}, jitter: 0ms, loss: 0%, retransmit: 200ms }
  startJitter: 0ms
  inStep: true
  buckets: { count: 24, replicas: 2, apart: region, lag: 1s, rebuildAfter: 1m }
protocol:
  detector:
    kind: connections
    silence:
      kind: heartbeat-timeout
      heartbeat: 5s
      suspect: 5m
      failure: 5m
      check: 10ms
      watch: coordinator
    verdict: failed
    after: 0ms
  suspicion: { policy: confirming, strikes: 2, confirm: 5s, poll: 0ms, healing: by-recovery }
  quorum: strict-majority
  census: { suspected: inactive, denominator: static }
  recovery:
    strategy:
      kind: restore
      checkpoints:
        interval: 5m
        blocking: false
        duration: 100s
        state: 0B
        fullEvery: 1
        timeoutWaits: true
        retention: 7d
        restart: 0ms
        target: 1000s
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
    brakes: { burst: 1, alive: 45%, notWhole: region }
  members:
    noQuorum:
      reaction: pause
      heartbeat: 15s
      silence: 1m
      quorum: { kind: fixed, members: 7 }
      until: all
    returns: at-once
  handlers: {}
  actors: {}
  leadership:
    kind: lease
    lasts: 30s
    valid: 25s
    renew: 10s
    ask: 4s
    first: n0
    handover: { state: replicated, answerTimeout: 1s }
  peers:
    heartbeat: 1h
    silence: 2h
    quorum: bft067
    detect: 10s
    manage: 5s
    limit: 5m
    attempts: 3
    strictMajority: false
    strikes: 3
    gossip: 1s
    merge: versioned
    introduced: false
phases: { warmup: 0ms, chaos: 80s, quiet: 0ms, verify: 0ms }
faults:
  - during: 12s..70s
    network-split: { groups: [[n0]], oneWay: false, messages: [] }
  - during: 10s..40s
    slow-disk: { nodes: [n0], factor: 1000000 }
  - at: 1m
    slow-node: { nodes: [n1], factor: 21, overhead: 1ms }
  - during: 10s..53s
    region-split: { regions: [], messages: [] }
  - during: 5s..48s
    crash:
      partitions: []
      nodes: { zones: [z1] }
  - every: 20s
    for: 2s
    clogged-link:
      messages: []
      from: { role: coordinator }
      to: []
  - during: 30s..70s
    message-delay: { extra: 6s..8s, messages: [], from: [n2], to: [] }
script: []
expect:
  always: []
  promises: all
  breaks: []
  tolerates: []
  never: []
  sometimes: []
  eventually: []
  observed:
    - at: 10s
      lease-granted: { node: n0, term: 1, lasts: 30s }
    - at: 35s
      leader-stepped-down: { node: n0, term: 1, cause: lease-over }
    - at: 40s
      lease-expired: { node: n0, term: 1 }
    - at: 40s
      leader-elected: { node: n1, term: 2 }
    - count: 2
      leader-elected: {}
    - at: 25s
      count: 4
      incident-solved: { remedy: exclusion }
    - at: 30s
      remedy-chosen: { remedy: wait-for-heal, attempt: 1 }
    - at: 40001ms
      vote-asked: { node: n1, term: 2 }
    - at: 50001ms
      election-failed: { node: n1, term: 2, votes: 1, needed: 3 }
    - between: 40s..50s
      leader-ready: { term: 2, took: 0ms }
  order: []
  slo: 1s
thresholds: {}
limits: { events: 50000000 }
observe: { messages: true }
