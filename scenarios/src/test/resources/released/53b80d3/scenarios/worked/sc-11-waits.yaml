apiVersion: faultline/v2
name: sc-11-waits
about: an in-flight operation finishes in time, and recovery starts right after it
topology: { partitions: 5 }
protocol:
  suspicion: { policy: counting }
  recovery: { pauseTimeout: 5s, stops: all }
phases: { chaos: 10s }
script:
  - at: 400ms
    operation: { partition: P0, service: 2600ms }
  - at: 550ms
    report: { partitions: [P2], times: 2 }
  - at: 600ms
    operation: { partition: P1, service: 1ms }
  - at: 1s
    operation: { partition: P1, service: 1ms }
  - at: 5800ms
    operation: { partition: P1, service: 1ms }
expect:
  observed:
    - { at: 550ms, status-changed: { partition: P2, to: failed } }
    - { at: 550ms, paused: {} }
    - { at: 600ms, operation-rejected: { partition: P1 }, by: P1 }
    - { at: 1s, operation-rejected: { partition: P1 }, by: P1 }
    - { at: 3s, operation-completed: { partition: P0, latency: 2600ms } }
    - { at: 3s, quiesced: { waited: 2450ms } }
    - { at: 3s, phase-entered: { partition: P2, phase: detecting, attempt: 1 } }
    - { at: 3050ms, phase-entered: { partition: P2, phase: redistributing, attempt: 1 } }
    - { at: 3150ms, phase-entered: { partition: P2, phase: rebalancing, attempt: 1 } }
    - { at: 3225ms, phase-entered: { partition: P2, phase: validating, attempt: 1 } }
    - { at: 3225ms, phase-entered: { partition: P2, phase: complete, attempt: 1 } }
    - { at: 3225ms, attempt-finished: { partition: P2, attempt: 1, succeeded: true, inconsistent: false } }
    - { at: 3225ms, resumed: { paused: 2675ms } }
    - { at: 5801ms, operation-completed: { partition: P1 } }
    - { count: 2, operation-rejected: {} }
    - { count: 0, pause-timed-out: {} }
thresholds:
  recovery.latency: ["max=2675ms"]
