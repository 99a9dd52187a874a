apiVersion: faultline/v2
name: sc-05-one-permit
about: with one slot recoveries follow each other, and operations are paused anew for each of them
topology: { partitions: 9 }
protocol:
  suspicion: { policy: counting }
  recovery: { maxConcurrent: 1, stops: all }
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
    - { at: 225ms, phase-entered: { partition: P0, phase: complete }, by: recovery of P0 }
    - { at: 450ms, phase-entered: { partition: P1, phase: complete }, by: recovery of P1 }
    - { at: 675ms, phase-entered: { partition: P2, phase: complete }, by: recovery of P2 }
    - { at: 900ms, phase-entered: { partition: P3, phase: complete }, by: recovery of P3 }
    - { at: 0s, paused: {} }
    - { at: 225ms, resumed: { paused: 225ms } }
    - { at: 225ms, paused: {} }
    - { at: 450ms, resumed: { paused: 225ms } }
    - { at: 450ms, paused: {} }
    - { at: 675ms, resumed: { paused: 225ms } }
    - { at: 675ms, paused: {} }
    - { at: 900ms, resumed: { paused: 225ms } }
    - { count: 4, paused: {} }
    - { count: 4, quorum-judged: { state: 1 } }
thresholds:
  lock.wait: ["max=600ms", "count=4"]
  pauses: ["=4"]
