apiVersion: faultline/v2
name: sc-31-4-of-8-at-once-no-gate
about: with no quorum required, four of eight shards that fail at once recover within 1.5 s
topology: { partitions: 8 }
protocol:
  suspicion: { policy: confirming, confirm: 1s }
  quorum: ungated
  recovery: { maxConcurrent: 3, stops: all }
phases: { chaos: 10s }
script:
  - at: 0s
    report: { partitions: [P0, P1, P2, P3] }
  - at: 50ms
    report: { partitions: [P0, P1, P2, P3] }
expect:
  observed:
    - { at: 1050ms, status-changed: { partition: P0, to: failed, reason: confirmed } }
    - { at: 1050ms, status-changed: { partition: P1, to: failed, reason: confirmed } }
    - { at: 1050ms, status-changed: { partition: P2, to: failed, reason: confirmed } }
    - { at: 1050ms, status-changed: { partition: P3, to: failed, reason: confirmed } }
    - { at: 1275ms, phase-entered: { partition: P0, phase: complete }, by: recovery of P0 }
    - { at: 1275ms, phase-entered: { partition: P1, phase: complete }, by: recovery of P1 }
    - { at: 1275ms, phase-entered: { partition: P2, phase: complete }, by: recovery of P2 }
    - { at: 1500ms, phase-entered: { partition: P3, phase: complete }, by: recovery of P3 }
    - { count: 4, quorum-judged: { state: 1 } }
    - { count: 4, quorum-judged: {} }
    - { count: 4, attempt-finished: { succeeded: true } }
    - { between: 0s..7999ms, count: 4, status-changed: { to: healthy, reason: recovered } }
thresholds:
  failures: ["=4"]
  successes: ["=4"]
  recovery.latency: ["max=450ms", "count=4"]
