apiVersion: faultline/v2
name: keys-01
seed: 564
params: {}
topology:
  partitions: 4
  names: []
  entities: 1000
  regions: []
  zones: 1
  racks: 3
  network:
    latency: 0ms
    roundTrips: {}
    jitter: exponential(mean=1ms)
    loss: 30%
    retransmit: 1h
  startJitter: 0ms
  inStep: true
protocol:
  detector:
    kind: session
    heartbeat: 2s
    timeout: 18s
    tick: 2s
    confirm: 0ms
    watch: coordinator
    relay: 0ms
  suspicion: { policy: counting, strikes: 2, confirm: 5s, poll: 1s, healing: by-heartbeat }
  quorum: ungated
  census: { suspected: active, denominator: static }
  recovery:
    strategy:
      kind: cascading
      sync: { takes: 40ms, failure: 100% }
      transfer: { takes: 60ms, failure: 100% }
    phases: { detecting: 50ms, redistributing: 100ms, rebalancing: 75ms, validating: 0ms }
    phaseFailure: 10%
    timeout: 30s
    answerTimeout: 20s
    maxConcurrent: 2
    contention: collide
    agreement: none
    lockTimeout: 100ms
    onLockTimeout: put-off
    keepsPermit: true
    attempts: 6
    backoff: { base: 1s, factor: 1, cap: 1h, jitter: full }
    stops: all
    starts: any
    pause: counted
    pauseTimeout: 5s
    onPauseTimeout: proceed
    inProgress: holders-and-waiters
    drain: every-return
    requeueEscalated: false
    spread: 1
    scope: { kind: partial, share: 40% }
    rebalancingPerRound: false
  prediction:
    interval: 1s
    horizon: 1h
    threshold: 80%
    score: 81%
    recall: 100%
    precision: 80%
    lead: 200s
    takes: 2s
  jobs:
    list:
      - name: u1
        on: P0
        load: 5
      - name: u2
        on: P0
        load: 3
        needs: gpu
      - name: u3
        on: P0
        load: 3
      - name: u4
        on: P0
        load: 2
      - name: u5
        on: P0
        load: 1
      - name: a
        on: P1
        load: 4
      - name: b
        on: P2
        load: 6
      - name: c
        on: P3
        load: 7
    start: 5s
    to: least-loaded
    equipment: { P3: [gpu] }
  members:
    noQuorum:
      reaction: pause
      heartbeat: 1s
      silence: 1m
      quorum: { kind: fixed, members: 7 }
      until: all
    returns: at-once
    restart: 30s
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
    heartbeat: 5s
    silence: 2h
    quorum: bft067
    detect: 10s
    manage: 5s
    limit: 5m
    attempts: 3
    strictMajority: true
    strikes: 3
    retention: 5m
    gossip: 1s
    merge: versioned
    introduced: false
  replication:
    factor: 3
    keys: 100
    placement: in-order
    apart: zone
    write: quorum
    read: quorum
    ask: all
    writes: 20/s
    reads: 100/s
    timeout: 1s
    service: 0ms
    readRepair: false
workload:
  rate: 80/s
  service: 5ms
  discipline: queue
  onReject: skip
  writes: 100%
  schedule: []
  workers: { count: 1, queue: 50, dropExpired: false }
  from: []
  clients:
    timeout: 100ms
    retries: 1
    breaker: { failures: 5, reset: 5s, trials: 3 }
  arrivals: random
phases: { warmup: 0ms, chaos: 20s, quiet: 0ms, verify: 0ms }
faults:
  - at: 1s
    crash: { partitions: [], nodes: [n0] }
  - at: 0ms
    lying-votes: { nodes: [n0, n1], times: 1 }
  - at: 0ms
    lying-votes: { nodes: [n2], times: 4 }
  - at: 7500ms
    graceful-stop: { nodes: [n3] }
  - at: 0ms
    failing-recovery: { partitions: [P1], attempts: 2, phase: validating }
  - at: 5s
    wipe:
      nodes: { racks: [r1], role: any }
  - at: 3s
    restart:
      nodes: { mode: all }
      takes: 8s
      rolling: true
      await: ready
  - at: 1250ms
    clock-skew: { nodes: [n1], by: +1601ms }
  - renewal: { between: exponential(mean=100h), repair: exponential(mean=1h) }
    crash: { partitions: [], nodes: [n0] }
  - at: 0ms
    clock-drift: { nodes: [coordinator], ppm: 1000 }
  - at: 10s
    jitter: 0ms..8m
    crash:
      partitions: []
      nodes: { mode: one }
  - during: 3s..13s
    crash:
      partitions: []
      nodes: { mode: fixed, count: 8 }
  - during: 3s..18s
    isolation:
      nodes: { mode: percent, share: 50% }
      direction: both
      messages: []
  - during: 5s..12s
    clogged-link: { messages: [heartbeat], from: [], to: [coordinator] }
budget: { maxDead: 4 }
swarm:
  faults: 8
  strength: 100%
  kinds: [crash, network-split, message-delay]
  without: []
  nodes: []
  replace: false
  shake: false
script:
  - at: 2s
    report: { partitions: [P0], kind: barrier-timeout, times: 2 }
  - at: 1s
    operator-retry: { partition: P0 }
  - at: 200ms
    sign-of-life: { partitions: [P1] }
  - at: 50ms
    restart-recovery: { partition: P1 }
  - at: 0ms
    report: { partitions: [P3], kind: sync-failure, times: 1 }
expect:
  always: [no-unnecessary-failure]
  promises: all
  breaks: []
  tolerates: []
  never: []
  sometimes: []
  eventually:
    - all-healthy: { within: 25s }
  observed:
    - at: 2s
      job-moved: { job: u1, partition: P1 }
    - at: 2s
      job-moved: { job: u2, partition: P3 }
    - at: 2s
      job-moved: { job: u3, partition: P2 }
    - at: 2s
      job-moved: { job: u4, partition: P1 }
    - at: 2s
      job-moved: { job: u5, partition: P2 }
    - at: 12s
      job-started: { job: u4, partition: P1 }
    - at: 12s
      job-started: { job: u5, partition: P2 }
    - between: 2s..12s
      count: 5
      job-started: {}
    - at: 10s
      lease-granted: { node: n0, term: 1, lasts: 30s }
    - at: 0ms
      lock-granted: { partition: P0, waited: 0ms }
    - at: 0ms
      lock-reserved: { partition: P3 }
    - at: 100ms
      lock-timed-out: { partition: P3 }
    - at: 300ms
      lock-released: { partition: P0 }
    - between: 0ms..19s
      count: 0
      peers-excluded: {}
    - at: 20s
      count: 4
      peers-excluded: { remedy: exclusion, left: 4, needed: 3 }
    - count: 4
      incident-found: { trouble: cheating }
    - between: 7s..20s
      count: 7
      peers-known: { count: 7 }
    - at: 120ms
      entities-restored: { partition: P0, entities: 400, missing: 600 }
    - at: 1s
      rejoin-asked: { partition: P0 }
    - at: 1500ms
      rejoin-skipped: { partition: P0, since: 500ms }
    - at: 0ms
      reported: { partition: P1, consecutive: 1 }
    - at: 20ms
      migration-promised: { partition: P1 }
    - at: 40ms
      migration-committed: {}
    - at: 80ms
      migration-finished: { took: 80ms }
    - at: 2s
      write-failed: { key: 0, confirmed: 1, needed: 2 }
    - at: 3s
      read-failed: { key: 0, answered: 1, needed: 2 }
    - at: 50ms
      attempt-restarted: { partition: P1, attempt: 1 }
    - count: 2
      by: A
      view-changed: { to: suspected }
    - at: 1s
      partition-down: { partition: P3, cause: cut-off }
    - count: 1
      fault-took-effect: {}
    - at: 2s
      fault-took-effect: { fault: 1 }
    - at: 5s
      round-broken: { round: 1, missing: [P2] }
    - at: 15225ms
      partition-up: { partition: P2 }
    - count: 0
      vote-given: { candidate: n0 }
    - count: 0
      quorum-gone: {}
    - between: 0ms..1699ms
      count: 0
      view-installed: {}
    - at: 1700ms
      count: 4
      view-installed: { view: 2, members: 4, left: [n3] }
    - at: 1200ms
      node-paused: { node: n1 }
    - at: 3700ms
      node-resumed: { node: n1 }
    - at: 10ms
      by: coordinator
      lock-refused: { partition: P0, cause: already-recovering }
    - at: 3s
      by: A
      view-quorum-lost: { active: 3, total: 6 }
    - at: 60ms
      migration-refused: { cause: already-migrating }
    - count: 1
      migration-begun: {}
    - count: 8
      peer-struck: { strikes: 2 }
    - at: 225ms
      rejoin-asked: { root: P0, partition: P0, level: 0 }
    - count: 2
      rejoined: {}
    - at: 2s
      health-sampled: { level: quorum-lost, suspected: 3 }
    - at: 3s
      health-sampled: { level: quorum-lost, failed: 3 }
    - at: 3s
      alert-raised: { rule: failed, reading: "3 > 0" }
    - at: 50ms
      status-changed: { partition: P1, from: healthy, to: suspected, reason: barrier-timeout }
    - at: 1005ms
      proposal-decided: { number: 1, view: 1, outcome: aborted }
    - at: 1020ms
      commit-repeated: { partition: P1 }
    - count: 3
      message-dropped: { message: heartbeat, from: n1 }
    - at: 5s
      reported: { partition: P2, kind: barrier-timeout, consecutive: 1 }
    - at: 10ms
      topology-broadcast: { node: n0, number: 1, units: 1 }
    - count: 0
      entities-moved: {}
  order:
    - - lock-timed-out: { partition: P3 }
      - lock-released: { partition: P0 }
      - drained: { count: 1 }
      - lock-reserved: { partition: P3 }
      - lock-granted: { partition: P3 }
      - lock-released: { partition: P1 }
    - - attempt-restarted: { partition: P1 }
      - phase-entered: { partition: P1, phase: detecting, attempt: 2 }
      - phase-entered: { partition: P0, phase: redistributing, attempt: 1 }
    - - leader-stepped-down: { node: n0, cause: lease-over }
      - leader-elected: { term: 2 }
    - - quorum-judged: { partition: P2, in-progress: 2 }
      - lock-reserved: { partition: P2 }
      - lock-timed-out: { partition: P1 }
      - queued: { partition: P1 }
    - - round-broken: { round: 3 }
      - reported: { partition: P2, consecutive: 3 }
      - status-changed: { partition: P2, to: failed }
  slo: 1s
thresholds: {}
limits: { events: 50000000 }
observe: { messages: true }
