apiVersion: faultline/v2
name: sc-11-goes-ahead
about: an in-flight operation outlasts the pause, so recovery proceeds and reports that its result may be inconsistent
topology: { partitions: 5 }
protocol:
  suspicion: { policy: counting }
  recovery: { pauseTimeout: 5s, onPauseTimeout: proceed, stops: all }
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
  breaks: [redistribution-at-rest] # intended: P0 is not quiescent
  observed:
    - { at: 550ms, status-changed: { partition: P2, to: failed } }
    - { at: 550ms, paused: {} }
    - { at: 600ms, operation-rejected: { partition: P1 }, by: P1 }
    - { at: 1s, operation-rejected: { partition: P1 }, by: P1 }
    - { at: 5550ms, pause-timed-out: { in-flight: 1 } }
    - { at: 5550ms, phase-entered: { partition: P2, phase: detecting, attempt: 1 } }
    - { at: 5600ms, phase-entered: { partition: P2, phase: redistributing, attempt: 1 } }
    - { at: 5700ms, phase-entered: { partition: P2, phase: rebalancing, attempt: 1 } }
    - { at: 5775ms, phase-entered: { partition: P2, phase: validating, attempt: 1 } }
    - { at: 5775ms, phase-entered: { partition: P2, phase: complete, attempt: 1 } }
    - { at: 5775ms, attempt-finished: { partition: P2, attempt: 1, succeeded: true, inconsistent: true } }
    - { at: 5775ms, resumed: { paused: 5225ms } }
    - { at: 5801ms, operation-completed: { partition: P1, latency: 1ms } }
    - { at: 7400ms, operation-completed: { partition: P0, latency: 7s } }
    - { count: 2, operation-rejected: {} }
    - { count: 2, operation-completed: {} }
    - { count: 0, quiesced: {} }
thresholds:
  recovery.latency: ["max=5225ms"]
  pause.duration: ["max=5225ms", "count=1"]
