apiVersion: faultline/v1
name: sc-11-gives-up
about: where recovery must not go ahead with operations in flight, it fails and tries again until they are done
topology: { partitions: 5 }
protocol:
  suspicion: { policy: counting }
  recovery: { pauseTimeout: 5s, onPauseTimeout: abort }
phases: { chaos: 10s }
script:
  - at: 400ms
    operation: { partition: P0, service: 7s }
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
    - { at: 5550ms, pause-timed-out: { in-flight: 1 } }
    - { at: 5550ms, attempt-finished: { partition: P2, attempt: 1, succeeded: false } }
    - { at: 5550ms, resumed: { paused: 5s } }
    - { at: 5550ms, retry-scheduled: { partition: P2, attempt: 1, backoff: 100ms } }
    - { at: 5650ms, paused: {} }
    - { at: 5800ms, operation-rejected: { partition: P1 } }
    - { at: 7400ms, operation-completed: { partition: P0, latency: 7s } }
    - { at: 7400ms, quiesced: { waited: 1750ms } }
    - { at: 7400ms, phase-entered: { partition: P2, phase: detecting, attempt: 2 } }
    - { at: 7450ms, phase-entered: { partition: P2, phase: redistributing, attempt: 2 } }
    - { at: 7550ms, phase-entered: { partition: P2, phase: rebalancing, attempt: 2 } }
    - { at: 7625ms, phase-entered: { partition: P2, phase: validating, attempt: 2 } }
    - { at: 7625ms, phase-entered: { partition: P2, phase: complete, attempt: 2 } }
    - { at: 7625ms, attempt-finished: { partition: P2, attempt: 2, succeeded: true, inconsistent: false } }
    - { at: 7625ms, resumed: { paused: 1975ms } }
    - { count: 5, phase-entered: {} }
    - { count: 3, operation-rejected: {} }
    - { count: 2, paused: {} }
thresholds:
  recovery.latency: ["max=7075ms"]
  attempts: ["=2"]
