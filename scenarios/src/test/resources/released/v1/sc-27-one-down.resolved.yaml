apiVersion: faultline/v2
name: sc-27-one-down
about: "of three replicas one is down, and writes and reads of a quorum wait for the other two"
seed: 1
params: {}
topology:
  partitions: 4
  names: []
  entities: 1000
  regions: [a, b, c, home]
  zones: 1
  racks: 1
  coordinator: home
  network:
    latency: 10ms
    roundTrips:
      home: { a: 20ms, b: 40ms, c: 100ms }
    jitter: 0ms
    loss: 0%
    retransmit: 200ms
  startJitter: 0ms
  inStep: true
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
  replication:
    factor: 3
    keys: 1
    placement: in-order
    write: quorum
    read: quorum
    ask: all
    timeout: 1s
    service: 0ms
    readRepair: false
phases: { warmup: 0ms, chaos: 3s, quiet: 0ms, verify: 0ms }
faults:
  - at: 0ms
    crash: { partitions: [P0], nodes: [] }
script:
  - at: 1s
    write-key: { key: 0 }
  - at: 2s
    read-key: { key: 0 }
expect:
  always: []
  promises: all
  breaks: []
  tolerates: []
  never: []
  sometimes: []
  eventually: []
  observed:
    - at: 1100ms
      key-written: { key: 0, version: 1, latency: 100ms }
    - at: 2100ms
      key-read: { key: 0, version: 1, missed: 0 }
  order: []
  slo: 1s
thresholds: { write.latency: [max=100ms, count=1], writes.failed: ["=0"], reads.failed: ["=0"] }
limits: { events: 50000000 }
observe: { messages: true }
