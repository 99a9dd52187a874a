apiVersion: faultline/v2
name: sc-31-2-of-4-staggered-no-gate
about: the same two of four partitions recover within 1.775 s where no quorum is asked for
topology: { partitions: 4 }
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
  - at: 500ms
    report: { partitions: [P1] }
  - at: 550ms
    report: { partitions: [P1] }
expect:
  observed:
    - { at: 1050ms, status-changed: { partition: P0, to: failed, reason: confirmed } }
    - { at: 1550ms, status-changed: { partition: P1, to: failed, reason: confirmed } }
    - { at: 1275ms, phase-entered: { partition: P0, phase: complete }, by: recovery of P0 }
    - { at: 1775ms, phase-entered: { partition: P1, phase: complete }, by: recovery of P1 }
    - { count: 2, quorum-judged: { state: 1 } }
    - { count: 2, quorum-judged: {} }
    - { count: 2, attempt-finished: { succeeded: true } }
    - { between: 0s..4999ms, count: 2, status-changed: { to: healthy, reason: recovered } }
thresholds:
  failures: ["=2"]
  successes: ["=2"]
  recovery.latency: ["max=225ms", "count=2"]
