apiVersion: faultline/v2
name: sc-05-two-permits
about: four of nine shards fail within 100 ms; the quorum holds, and two recoveries wait for a slot
topology: { partitions: 9 }
protocol:
  suspicion: { policy: counting }
  recovery: { maxConcurrent: 2, stops: all }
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
    - { at: 0s, quorum-judged: { partition: P0, state: 1, active: 8, in-progress: 0, total: 9 } }
    - { at: 25ms, quorum-judged: { partition: P1, state: 1, active: 7, in-progress: 1, total: 9 } }
    - { at: 50ms, quorum-judged: { partition: P2, state: 1, active: 6, in-progress: 2, total: 9 } }
    - { at: 75ms, quorum-judged: { partition: P3, state: 1, active: 5, in-progress: 3, total: 9 } }
    - { at: 225ms, lock-granted: { partition: P2, waited: 175ms } }
    - { at: 250ms, lock-granted: { partition: P3, waited: 175ms } }
    - { at: 225ms, phase-entered: { partition: P0, phase: complete }, by: recovery of P0 }
    - { at: 250ms, phase-entered: { partition: P1, phase: complete }, by: recovery of P1 }
    - { at: 450ms, phase-entered: { partition: P2, phase: complete }, by: recovery of P2 }
    - { at: 475ms, phase-entered: { partition: P3, phase: complete }, by: recovery of P3 }
    - { at: 475ms, resumed: { paused: 475ms } }
    - { count: 1, paused: {} }
    - { count: 0, queued: {} }
thresholds:
  lock.wait: ["max=175ms", "count=4"]
