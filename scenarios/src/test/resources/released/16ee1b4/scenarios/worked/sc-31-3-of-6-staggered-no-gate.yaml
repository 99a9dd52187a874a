apiVersion: faultline/v2
name: sc-31-3-of-6-staggered-no-gate
about: the same three of six partitions recover within 1.475 s where no quorum is asked for
topology: { partitions: 6 }
protocol:
  suspicion: { policy: confirming, confirm: 1s }
  quorum: ungated
  recovery: { maxConcurrent: 3, stops: all }
phases: { chaos: 10s }
script:
  - at: 0s
    report: { partitions: [P0] }
  - at: 50ms
    report: { partitions: [P0] }
  - at: 100ms
    report: { partitions: [P1] }
  - at: 150ms
    report: { partitions: [P1] }
  - at: 200ms
    report: { partitions: [P2] }
  - at: 250ms
    report: { partitions: [P2] }
expect:
  observed:
    - { at: 1050ms, status-changed: { partition: P0, to: failed, reason: confirmed } }
    - { at: 1150ms, status-changed: { partition: P1, to: failed, reason: confirmed } }
    - { at: 1250ms, status-changed: { partition: P2, to: failed, reason: confirmed } }
    - { at: 1275ms, phase-entered: { partition: P0, phase: complete }, by: recovery of P0 }
    - { at: 1375ms, phase-entered: { partition: P1, phase: complete }, by: recovery of P1 }
    - { at: 1475ms, phase-entered: { partition: P2, phase: complete }, by: recovery of P2 }
    - { count: 3, quorum-judged: { state: 1 } }
    - { count: 3, quorum-judged: {} }
    - { count: 3, attempt-finished: { succeeded: true } }
    - { between: 0s..4999ms, count: 3, status-changed: { to: healthy, reason: recovered } }
thresholds:
  failures: ["=3"]
  successes: ["=3"]
  recovery.latency: ["max=225ms", "count=3"]
