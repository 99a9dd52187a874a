apiVersion: faultline/v2
name: sc-31-4-of-9
about: four of nine partitions fail at once and recover two by two behind one pause
topology: { partitions: 9 }
protocol:
  suspicion: { policy: confirming, confirm: 500ms }
  recovery: { maxConcurrent: 2, stops: all }
phases: { chaos: 10s }
script:
  - at: 0s
    report: { partitions: [P0, P1, P2, P3] }
  - at: 50ms
    report: { partitions: [P0, P1, P2, P3] }
expect:
  observed:
    - { at: 550ms, status-changed: { partition: P0, to: failed, reason: confirmed } }
    - { at: 550ms, status-changed: { partition: P1, to: failed, reason: confirmed } }
    - { at: 550ms, status-changed: { partition: P2, to: failed, reason: confirmed } }
    - { at: 550ms, status-changed: { partition: P3, to: failed, reason: confirmed } }
    - { at: 775ms, phase-entered: { partition: P0, phase: complete }, by: recovery of P0 }
    - { at: 775ms, phase-entered: { partition: P1, phase: complete }, by: recovery of P1 }
    - { at: 1s, phase-entered: { partition: P2, phase: complete }, by: recovery of P2 }
    - { at: 1s, phase-entered: { partition: P3, phase: complete }, by: recovery of P3 }
    - { count: 4, quorum-judged: { state: 1 } }
    - { count: 4, quorum-judged: {} }
    - { count: 4, attempt-finished: { succeeded: true } }
    - { count: 1, paused: {} }
thresholds:
  failures: ["=4"]
  successes: ["=4"]
  recovery.latency: ["max=450ms", "count=4"]
