apiVersion: faultline/v2
name: sc-31-2-of-5
about: two of five partitions fail within the confirmation time, three are a majority, and both recover
topology: { partitions: 5 }
protocol:
  suspicion: { policy: confirming, confirm: 1s }
  recovery: { maxConcurrent: 3, stops: all }
phases: { chaos: 10s }
script:
  - at: 0s
    report: { partitions: [P0] }
  - at: 50ms
    report: { partitions: [P0] }
  - at: 300ms
    report: { partitions: [P1] }
  - at: 350ms
    report: { partitions: [P1] }
expect:
  observed:
    - { at: 1050ms, status-changed: { partition: P0, to: failed, reason: confirmed } }
    - { at: 1350ms, status-changed: { partition: P1, to: failed, reason: confirmed } }
    - { at: 1275ms, phase-entered: { partition: P0, phase: complete }, by: recovery of P0 }
    - { at: 1575ms, phase-entered: { partition: P1, phase: complete }, by: recovery of P1 }
    - { count: 2, quorum-judged: { state: 1 } }
    - { count: 2, quorum-judged: {} }
    - { count: 2, attempt-finished: { succeeded: true } }
thresholds:
  failures: ["=2"]
  successes: ["=2"]
  recovery.latency: ["max=225ms", "count=2"]
