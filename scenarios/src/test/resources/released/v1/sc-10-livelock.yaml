apiVersion: faultline/v1
name: sc-10-livelock
about: recoveries that were put off wait for a quorum which only they could restore, until an operator mends one partition
topology: { partitions: 5 }
protocol:
  suspicion: { policy: counting }
  recovery: { maxConcurrent: 3 }
phases: { chaos: 5s }
script:
  - at: 0s
    report: { partitions: [P0], times: 2 }
  - at: 10ms
    report: { partitions: [P1], times: 2 }
  - at: 20ms
    report: { partitions: [P2], times: 2 }
  - at: 30ms
    report: { partitions: [P3], times: 2 }
  - at: 40ms
    report: { partitions: [P4], times: 2 }
  - at: 1s
    operator-heal: { partition: P4 }
expect:
  sometimes: ["recovery-livelock{parked}"]
  observed:
    - { at: 0s, quorum-judged: { partition: P0, state: 1, active: 4, in-progress: 0, total: 5 } }
    - { at: 10ms, quorum-judged: { partition: P1, state: 1, active: 3, in-progress: 1, total: 5 } }
    - { at: 20ms, quorum-judged: { partition: P2, state: 2, active: 2, in-progress: 2, total: 5 } }
    - { at: 30ms, quorum-judged: { partition: P3, state: 2, active: 1, in-progress: 2, total: 5 } }
    - { at: 40ms, quorum-judged: { partition: P4, state: 3, active: 0, in-progress: 2, total: 5 } }
    - { at: 20ms, quorum-lost: { active: 2, total: 5 } }
    - { at: 20ms, queued: { partition: P2, depth: 1 } }
    - { at: 30ms, queued: { partition: P3, depth: 2 } }
    - { at: 40ms, escalated: { partition: P4, cause: quorum-lost } }
    - { at: 225ms, phase-entered: { partition: P0, phase: complete }, by: recovery of P0 }
    - { at: 235ms, phase-entered: { partition: P1, phase: complete }, by: recovery of P1 }
    - { at: 235ms, livelock: { depth: 2 } }
    - { count: 1, livelock: {} }
    - { at: 1s, status-changed: { partition: P4, to: healthy, reason: operator } }
    - { at: 1s, quorum-restored: { active: 3, total: 5 } }
    - { at: 1s, drained: { count: 2 } }
    - { at: 1225ms, phase-entered: { partition: P2, phase: complete }, by: recovery of P2 }
    - { at: 1225ms, phase-entered: { partition: P3, phase: complete }, by: recovery of P3 }
    - { count: 5, status-changed: { to: healthy } }
    - { count: 5, status-changed: { to: failed } }
    - { count: 2, queued: {} }
  order:
    - - drained: { count: 2 }
      - lock-granted: { partition: P2 }
      - lock-granted: { partition: P3 }
thresholds:
  queued: ["=2"]
  quorum.losses: ["=1"]
  attempts: ["=4"]
  successes: ["=4"]
  escalations: ["=1"]
