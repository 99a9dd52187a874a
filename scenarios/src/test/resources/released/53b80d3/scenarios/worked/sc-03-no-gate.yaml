apiVersion: faultline/v2
name: sc-03-no-gate
about: independent recoveries pass through the same phases at the same times, even if no healthy shard is left
topology: { partitions: 3 }
protocol:
  suspicion: { policy: counting }
  quorum: ungated
  recovery: { maxConcurrent: 3, stops: all }
phases: { chaos: 1s }
script:
  - at: 0s
    report: { partitions: [P0, P1, P2], times: 2 }
expect:
  observed:
    - { at: 0s, phase-entered: { partition: P0, phase: detecting, attempt: 1 } }
    - { at: 50ms, phase-entered: { partition: P0, phase: redistributing, attempt: 1 } }
    - { at: 150ms, phase-entered: { partition: P0, phase: rebalancing, attempt: 1 } }
    - { at: 225ms, phase-entered: { partition: P0, phase: validating, attempt: 1 } }
    - { at: 225ms, phase-entered: { partition: P0, phase: complete, attempt: 1 } }
    - { at: 0s, phase-entered: { partition: P1, phase: detecting, attempt: 1 } }
    - { at: 50ms, phase-entered: { partition: P1, phase: redistributing, attempt: 1 } }
    - { at: 150ms, phase-entered: { partition: P1, phase: rebalancing, attempt: 1 } }
    - { at: 225ms, phase-entered: { partition: P1, phase: validating, attempt: 1 } }
    - { at: 225ms, phase-entered: { partition: P1, phase: complete, attempt: 1 } }
    - { at: 0s, phase-entered: { partition: P2, phase: detecting, attempt: 1 } }
    - { at: 50ms, phase-entered: { partition: P2, phase: redistributing, attempt: 1 } }
    - { at: 150ms, phase-entered: { partition: P2, phase: rebalancing, attempt: 1 } }
    - { at: 225ms, phase-entered: { partition: P2, phase: validating, attempt: 1 } }
    - { at: 225ms, phase-entered: { partition: P2, phase: complete, attempt: 1 } }
    - { count: 15, phase-entered: {} }
    - { count: 3, quorum-judged: { state: 1 } }
    - { count: 3, attempt-finished: { attempt: 1, succeeded: true } }
    - { at: 225ms, resumed: { paused: 225ms } }
    - { count: 1, paused: {} }
