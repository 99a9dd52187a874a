# The restart comes before the phase of P1 that ends at the same instant, so it begins anew.
apiVersion: faultline/v2
name: sc-07-restart
about: a recovery is broken off and begun again, and the one beside it does not notice
topology: { partitions: 5 }
protocol:
  suspicion: { policy: counting }
  recovery: { stops: all }
phases: { chaos: 1s }
script:
  - at: 0s
    report: { partitions: [P0, P1], times: 2 }
  - at: 50ms
    restart-recovery: { partition: P1 }
expect:
  observed:
    - { at: 0s, phase-entered: { partition: P0, phase: detecting, attempt: 1 } }
    - { at: 50ms, phase-entered: { partition: P0, phase: redistributing, attempt: 1 } }
    - { at: 150ms, phase-entered: { partition: P0, phase: rebalancing, attempt: 1 } }
    - { at: 225ms, phase-entered: { partition: P0, phase: validating, attempt: 1 } }
    - { at: 225ms, phase-entered: { partition: P0, phase: complete, attempt: 1 } }
    - { count: 5, phase-entered: { partition: P0 } }
    - { at: 225ms, attempt-finished: { partition: P0, attempt: 1, succeeded: true } }
    - { at: 50ms, attempt-restarted: { partition: P1, attempt: 1 } }
    - { at: 0s, phase-entered: { partition: P1, phase: detecting, attempt: 1 } }
    - { at: 50ms, phase-entered: { partition: P1, phase: detecting, attempt: 2 } }
    - { at: 100ms, phase-entered: { partition: P1, phase: redistributing, attempt: 2 } }
    - { at: 200ms, phase-entered: { partition: P1, phase: rebalancing, attempt: 2 } }
    - { at: 275ms, phase-entered: { partition: P1, phase: validating, attempt: 2 } }
    - { at: 275ms, phase-entered: { partition: P1, phase: complete, attempt: 2 } }
    - { count: 6, phase-entered: { partition: P1 } }
    - { at: 275ms, attempt-finished: { partition: P1, attempt: 2, succeeded: true } }
    - { count: 11, phase-entered: {} }
    - { count: 2, attempt-finished: {} }
    - { count: 0, retry-scheduled: {} }
    - { count: 0, phase-entered: { partition: P1 }, by: recovery of P0 }
    - { count: 0, phase-entered: { partition: P0 }, by: recovery of P1 }
  order:
    - - attempt-restarted: { partition: P1 }
      - phase-entered: { partition: P1, phase: detecting, attempt: 2 }
      - phase-entered: { partition: P0, phase: redistributing, attempt: 1 }
thresholds:
  attempts: ["=3"]
  successes: ["=2"]
