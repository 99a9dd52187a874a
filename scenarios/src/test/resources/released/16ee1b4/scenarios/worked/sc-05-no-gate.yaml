apiVersion: faultline/v2
name: sc-05-no-gate
about: four failures within 100 ms and nothing that holds recoveries back, so each takes its 225 ms
topology: { partitions: 4 }
protocol:
  suspicion: { policy: counting }
  quorum: ungated
  recovery: { maxConcurrent: 4, stops: all }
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
  observed:
    - { at: 0s, status-changed: { partition: P0, to: failed } }
    - { at: 25ms, status-changed: { partition: P1, to: failed } }
    - { at: 50ms, status-changed: { partition: P2, to: failed } }
    - { at: 75ms, status-changed: { partition: P3, to: failed } }
    - { at: 0s, quorum-judged: { partition: P0, state: 1, active: 3, in-progress: 0, total: 4 } }
    - { at: 225ms, phase-entered: { partition: P0, phase: complete }, by: recovery of P0 }
    - { at: 25ms, quorum-judged: { partition: P1, state: 1, active: 2, in-progress: 1, total: 4 } }
    - { at: 250ms, phase-entered: { partition: P1, phase: complete }, by: recovery of P1 }
    - { at: 50ms, quorum-judged: { partition: P2, state: 1, active: 1, in-progress: 2, total: 4 } }
    - { at: 275ms, phase-entered: { partition: P2, phase: complete }, by: recovery of P2 }
    - { at: 75ms, quorum-judged: { partition: P3, state: 1, active: 0, in-progress: 3, total: 4 } }
    - { at: 300ms, phase-entered: { partition: P3, phase: complete }, by: recovery of P3 }
    - { at: 300ms, resumed: { paused: 300ms } }
    - { count: 1, paused: {} }
    - { count: 0, queued: {} }
    - { count: 4, attempt-finished: { succeeded: true } }
thresholds:
  recovery.latency: ["max=225ms", "count=4"]
