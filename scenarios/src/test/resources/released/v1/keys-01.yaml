apiVersion: faultline/v1
name: keys-01
topology: { partitions: 4, racks: 3, network: { loss: 30%, retransmit: 1h, jitter: "exponential(mean=1ms)" } }
protocol:
  suspicion: { policy: counting, healing: by-heartbeat, strikes: 2, poll: 1s }
  jobs:
    start: 5s
    equipment: { P3: [gpu] }
    list:
      - { name: u1, on: P0, load: 5 }
      - { name: u2, on: P0, load: 3, needs: gpu }
      - { name: u3, on: P0, load: 3 }
      - { name: u4, on: P0, load: 2 }
      - { name: u5, on: P0, load: 1 }
      - { name: a, on: P1, load: 4 }
      - { name: b, on: P2, load: 6 }
      - { name: c, on: P3, load: 7 }
  leadership: { kind: lease, lasts: 30s, valid: 25s, renew: 10s, ask: 4s, first: n0 }
  quorum: ungated
  members:
    noQuorum: { reaction: pause, silence: 60s, quorum: { kind: fixed, members: 7 }, until: all }
    restart: 30s
  recovery:
    lockTimeout: 100ms
    scope: { kind: partial, share: 40% }
    answerTimeout: 20s
    backoff: { base: 1s, factor: 1, jitter: full }
    contention: collide
    attempts: 6
    strategy: { kind: cascading, sync: { takes: 40ms, failure: 100% }, transfer: { takes: 60ms, failure: 100% } }
    spread: 1
    phaseFailure: 10%
  peers: { introduced: false, gossip: 1s, silence: 2h, merge: versioned, retention: 5m, strictMajority: true }
  detector: { kind: session, heartbeat: 2s, timeout: 18s, tick: 2s }
  prediction: { lead: 200s, score: 81%, interval: 1s, takes: 2s, precision: 80% }
  census: { suspected: active }
  replication: { factor: 3, write: quorum, read: quorum, writes: 20/s, reads: 100/s, apart: zone }
phases: { chaos: 20s }
faults:
  - { at: 1s, crash: { nodes: [n0] } }
  - { at: 0s, lying-votes: { nodes: [n0, n1] } }
  - { at: 0s, lying-votes: { nodes: [n2], times: 4 } }
  - { at: 7500ms, graceful-stop: { nodes: [n3] } }
  - { at: 0s, failing-recovery: { partitions: [P1], attempts: 2 } }
  - { at: 5s, wipe: { nodes: { racks: [r1], role: any } } }
  - { at: 3s, restart: { nodes: { mode: all }, takes: 8s, rolling: true, await: ready } }
  - { at: 1250ms, clock-skew: { nodes: [n1], by: "+1601ms" } }
  - { renewal: { between: "exponential(mean=100h)", repair: "exponential(mean=1h)" }, crash: { nodes: [n0] } }
  - { at: 0s, clock-drift: { nodes: [coordinator], ppm: 1000 } }
  - { at: 10s, jitter: 0s..8m, crash: { nodes: { mode: one } } }
  - { during: 3s..13s, crash: { nodes: { mode: fixed, count: 8 } } }
  - { during: 3s..18s, isolation: { nodes: { mode: percent, share: 50% } } }
  - { during: 5s..12s, clogged-link: { messages: [heartbeat], to: [coordinator] } }
script:
  - { at: 2s, report: { partitions: [P0], times: 2 } }
  - { at: 1s, operator-retry: { partition: P0 } }
  - { at: 200ms, sign-of-life: { partitions: [P1] } }
  - { at: 50ms, restart-recovery: { partition: P1 } }
  - { at: 0s, report: { partitions: [P3], kind: sync-failure } }
expect:
  observed:
    - { at: 2s, job-moved: { job: u1, partition: P1 } }
    - { at: 2s, job-moved: { job: u2, partition: P3 } }
    - { at: 2s, job-moved: { job: u3, partition: P2 } }
    - { at: 2s, job-moved: { job: u4, partition: P1 } }
    - { at: 2s, job-moved: { job: u5, partition: P2 } }
    - { at: 12s, job-started: { job: u4, partition: P1 } }
    - { at: 12s, job-started: { job: u5, partition: P2 } }
    - { between: 2s..12s, count: 5, job-started: {} }
    - { at: 10s, lease-granted: { node: n0, term: 1, lasts: 30s } }
    - { at: 0s, lock-granted: { partition: P0, waited: 0ms } }
    - { at: 0s, lock-reserved: { partition: P3 } }
    - { at: 100ms, lock-timed-out: { partition: P3 } }
    - { at: 300ms, lock-released: { partition: P0 } }
    - { count: 0, between: 0s..19s, peers-excluded: {} }
    - { count: 4, at: 20s, peers-excluded: { remedy: exclusion, left: 4, needed: 3 } }
    - { count: 4, incident-found: { trouble: cheating } }
    - { count: 7, between: 7s..20s, peers-known: { count: 7 } }
    - { at: 120ms, entities-restored: { partition: P0, entities: 400, missing: 600 } }
    - { at: 1s, rejoin-asked: { partition: P0 } }
    - { at: 1500ms, rejoin-skipped: { partition: P0, since: 500ms } }
    - { at: 0s, reported: { partition: P1, consecutive: 1 } }
    - { at: 20ms, migration-promised: { partition: P1 } }
    - { at: 40ms, migration-committed: {} }
    - { at: 80ms, migration-finished: { took: 80ms } }
    - { at: 2s, write-failed: { key: 0, confirmed: 1, needed: 2 } }
    - { at: 3s, read-failed: { key: 0, answered: 1, needed: 2 } }
    - { at: 50ms, attempt-restarted: { partition: P1, attempt: 1 } }
    - { count: 2, by: A, view-changed: { to: suspected } }
    - { at: 1s, partition-down: { partition: P3, cause: cut-off } }
    - { count: 1, fault-took-effect: {} }
    - { at: 2s, fault-took-effect: { fault: 1 } }
    - { at: 5s, round-broken: { round: 1, missing: [P2] } }
    - { at: 15225ms, partition-up: { partition: P2 } }
    - { count: 0, vote-given: { candidate: n0 } }
    - { count: 0, quorum-gone: {} }
    - { count: 0, between: 0s..1699ms, view-installed: {} }
    - { count: 4, at: 1700ms, view-installed: { view: 2, members: 4, left: [n3] } }
    - { at: 1200ms, node-paused: { node: n1 } }
    - { at: 3700ms, node-resumed: { node: n1 } }
    - { at: 10ms, lock-refused: { partition: P0, cause: already-recovering }, by: coordinator }
    - { at: 3s, by: A, view-quorum-lost: { active: 3, total: 6 } }
    - { at: 60ms, migration-refused: { cause: already-migrating } }
    - { count: 1, migration-begun: {} }
    - { count: 8, peer-struck: { strikes: 2 } }
    - { at: 225ms, rejoin-asked: { root: P0, partition: P0, level: 0 } }
    - { count: 2, rejoined: {} }
    - { at: 2s, health-sampled: { level: quorum-lost, suspected: 3 } }
    - { at: 3s, health-sampled: { level: quorum-lost, failed: 3 } }
    - { at: 3s, alert-raised: { rule: failed, reading: "3 > 0" } }
    - { at: 50ms, status-changed: { partition: P1, from: healthy, to: suspected, reason: barrier-timeout } }
    - { at: 1005ms, proposal-decided: { number: 1, view: 1, outcome: aborted } }
    - { at: 1020ms, commit-repeated: { partition: P1 } }
    - { count: 3, message-dropped: { message: heartbeat, from: n1 } }
    - { at: 5s, reported: { partition: P2, kind: barrier-timeout, consecutive: 1 } }
    - { at: 10ms, topology-broadcast: { node: n0, number: 1, units: 1 } }
    - { count: 0, entities-moved: {} }
  order:
    - [{ lock-timed-out: { partition: P3 } }, { lock-released: { partition: P0 } }, { drained: { count: 1 } }, { lock-reserved: { partition: P3 } }, { lock-granted: { partition: P3 } }, { lock-released: { partition: P1 } }]
    - [{ attempt-restarted: { partition: P1 } }, { phase-entered: { partition: P1, phase: detecting, attempt: 2 } }, { phase-entered: { partition: P0, phase: redistributing, attempt: 1 } }]
    - [{ leader-stepped-down: { node: n0, cause: lease-over } }, { leader-elected: { term: 2 } }]
    - [{ quorum-judged: { partition: P2, in-progress: 2 } }, { lock-reserved: { partition: P2 } }, { lock-timed-out: { partition: P1 } }, { queued: { partition: P1 } }]
    - [{ round-broken: { round: 3 } }, { reported: { partition: P2, consecutive: 3 } }, { status-changed: { partition: P2, to: failed } }]
  eventually: [{ all-healthy: { within: 25s } }]
  always: [no-unnecessary-failure]
swarm: { kinds: [crash, network-split, message-delay], faults: 8 }
budget: { maxDead: 4 }
seed: 564
workload:
  rate: 80/s
  service: 5ms
  workers: { count: 1, queue: 50 }
  clients: { timeout: 100ms, retries: 1, breaker: { failures: 5, reset: 5s, trials: 3 } }
  discipline: queue
