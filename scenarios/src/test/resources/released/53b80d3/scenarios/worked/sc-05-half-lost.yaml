# Once P0 is back, one of four shards is healthy and no recovery is in progress, so P1 waits forever.
apiVersion: faultline/v2
name: sc-05-half-lost
about: all four shards fail within 100 ms; only the first recovers, and the rest are stuck or escalated to an operator
topology: { partitions: 4 }
protocol:
  suspicion: { policy: counting }
  recovery: { maxConcurrent: 3, stops: all }
phases: { chaos: 5s }
script:
  - at: 0s
    report: { partitions: [P0], times: 2 }
  - at: 25ms
    report: { partitions: [P1], times: 2 }
  - at: 50ms
    report: { partitions: [P2], times: 2 }
  - at: 75ms
    report: { partitions: [P3], times: 2 }
expect:
  sometimes: ["recovery-livelock{parked}"]
  observed:
    - { at: 0s, status-changed: { partition: P0, to: failed } }
    - { at: 25ms, status-changed: { partition: P1, to: failed } }
    - { at: 50ms, status-changed: { partition: P2, to: failed } }
    - { at: 75ms, status-changed: { partition: P3, to: failed } }
    - { at: 0s, quorum-judged: { partition: P0, state: 1, active: 3, in-progress: 0, total: 4 } }
    - { at: 25ms, quorum-judged: { partition: P1, state: 2, active: 2, in-progress: 1, total: 4 } }
    - { at: 50ms, quorum-judged: { partition: P2, state: 3, active: 1, in-progress: 1, total: 4 } }
    - { at: 75ms, quorum-judged: { partition: P3, state: 3, active: 0, in-progress: 1, total: 4 } }
    - { at: 25ms, queued: { partition: P1, depth: 1 } }
    - { at: 50ms, escalated: { partition: P2, cause: quorum-lost } }
    - { at: 75ms, escalated: { partition: P3, cause: quorum-lost } }
    - { at: 225ms, livelock: { depth: 1 } }
    - { at: 225ms, phase-entered: { partition: P0, phase: complete }, by: recovery of P0 }
    - { at: 225ms, status-changed: { partition: P0, to: healthy, reason: recovered } }
    - { count: 1, attempt-finished: {} }
    - { count: 1, status-changed: { to: healthy } }
    - { count: 1, livelock: {} }
    - { count: 1, queued: {} }
    - { count: 2, escalated: {} }
    - { count: 0, drained: {} }
thresholds:
  attempts: ["=1"]
  successes: ["=1"]
  quorum.losses: ["=2"]
  escalations: ["=2"]
