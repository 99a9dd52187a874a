apiVersion: faultline/v2
name: sc-03-three-recoveries
about: three partitions fail at once and two may recover at a time; the third one waits for its turn
topology: { partitions: 7 }
protocol:
  suspicion: { policy: confirming, confirm: 500ms }
  recovery: { maxConcurrent: 2, stops: all }
phases: { chaos: 5s }
script:
  - at: 0s
    report: { partitions: [P1, P3, P5] }
  - at: 50ms
    report: { partitions: [P1, P3, P5] }
expect:
  sometimes: [recovery-completed]
  observed:
    - { at: 550ms, status-changed: { partition: P1, to: failed } }
    - { at: 550ms, status-changed: { partition: P3, to: failed } }
    - { at: 550ms, status-changed: { partition: P5, to: failed } }
    - { at: 550ms, quorum-judged: { partition: P1, state: 1, active: 4, in-progress: 0 } }
    - { at: 550ms, quorum-judged: { partition: P3, state: 1, active: 4, in-progress: 1 } }
    - { at: 550ms, quorum-judged: { partition: P5, state: 1, active: 4, in-progress: 2 } }
    - { count: 3, quorum-judged: {} }
    - { at: 775ms, phase-entered: { partition: P1, phase: complete } }
    - { at: 775ms, phase-entered: { partition: P3, phase: complete } }
    - { at: 775ms, lock-granted: { partition: P5, waited: 225ms } }
    - { at: 1s, phase-entered: { partition: P5, phase: complete } }
    - { at: 1s, resumed: { paused: 450ms } }
    - { count: 1, paused: {} }
    - { count: 3, attempt-finished: { succeeded: true } }
  order:
    - - status-changed: { partition: P1, to: failed }
      - status-changed: { partition: P3, to: failed }
      - status-changed: { partition: P5, to: failed }
      - phase-entered: { partition: P1, phase: complete }
      - phase-entered: { partition: P3, phase: complete }
      - phase-entered: { partition: P5, phase: complete }
