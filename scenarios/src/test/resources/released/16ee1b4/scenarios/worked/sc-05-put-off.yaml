apiVersion: faultline/v2
name: sc-05-put-off
about: four of eight shards fail within 100 ms, and the fourth recovery is queued until the first shard is back
topology: { partitions: 8 }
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
  observed:
    - { at: 0s, status-changed: { partition: P0, to: failed } }
    - { at: 25ms, status-changed: { partition: P1, to: failed } }
    - { at: 50ms, status-changed: { partition: P2, to: failed } }
    - { at: 75ms, status-changed: { partition: P3, to: failed } }
    - { at: 0s, quorum-judged: { partition: P0, state: 1, active: 7, in-progress: 0, total: 8 } }
    - { at: 25ms, quorum-judged: { partition: P1, state: 1, active: 6, in-progress: 1, total: 8 } }
    - { at: 50ms, quorum-judged: { partition: P2, state: 1, active: 5, in-progress: 2, total: 8 } }
    - { at: 75ms, quorum-judged: { partition: P3, state: 2, active: 4, in-progress: 3, total: 8 } }
    - { at: 75ms, queued: { partition: P3, depth: 1 } }
    - { at: 75ms, quorum-lost: { active: 4, total: 8 } }
    - { at: 225ms, quorum-restored: { active: 5, total: 8 } }
    - { at: 225ms, drained: { count: 1 } }
    - { at: 225ms, phase-entered: { partition: P0, phase: complete }, by: recovery of P0 }
    - { at: 250ms, phase-entered: { partition: P1, phase: complete }, by: recovery of P1 }
    - { at: 275ms, phase-entered: { partition: P2, phase: complete }, by: recovery of P2 }
    - { at: 450ms, phase-entered: { partition: P3, phase: complete }, by: recovery of P3 }
    - { at: 0s, paused: {} }
    - { at: 450ms, resumed: { paused: 450ms } }
    - { count: 1, paused: {} }
    - { count: 1, queued: {} }
    - { count: 0, livelock: {} }
thresholds:
  queued: ["=1"]
  quorum.losses: ["=0"]
  recovery.latency: ["max=375ms", "count=4"]
