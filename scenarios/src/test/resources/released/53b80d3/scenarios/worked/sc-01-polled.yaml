apiVersion: faultline/v2
name: sc-01-polled
about: polling once a second confirms a failure half a second later than an exact timer
topology: { partitions: 3 }
protocol:
  suspicion: { policy: confirming, confirm: 500ms, poll: 1s }
  recovery: { stops: all }
phases: { chaos: 5s }
script:
  - at: 0s
    report: { partitions: [P1] }
  - at: 50ms
    report: { partitions: [P1] }
expect:
  sometimes: [recovery-completed]
  observed:
    - { at: 50ms, status-changed: { partition: P1, from: healthy, to: suspected, reason: barrier-timeout } }
    - { at: 1s, status-changed: { partition: P1, from: suspected, to: failed, reason: confirmed } }
    - { at: 1s, quorum-judged: { partition: P1, state: 1, active: 2, in-progress: 0, total: 3 } }
    - { at: 1s, paused: {} }
    - { at: 1s, phase-entered: { partition: P1, phase: detecting } }
    - { at: 1050ms, phase-entered: { partition: P1, phase: redistributing } }
    - { at: 1150ms, phase-entered: { partition: P1, phase: rebalancing } }
    - { at: 1225ms, phase-entered: { partition: P1, phase: validating } }
    - { at: 1225ms, phase-entered: { partition: P1, phase: complete } }
    - { at: 1225ms, status-changed: { partition: P1, from: failed, to: healthy, reason: recovered } }
    - { at: 1225ms, resumed: { paused: 225ms } }
    - { count: 3, status-changed: {} }
    - { count: 5, phase-entered: {} }
    - { count: 0, status-changed: { partition: P0 } }
    - { count: 0, status-changed: { partition: P2 } }
    - { count: 0, queued: {} }
    - { count: 0, quorum-lost: {} }
    - { count: 1, attempt-finished: { partition: P1, attempt: 1, succeeded: true } }
thresholds:
  failures: ["=1"]
  attempts: ["=1"]
  successes: ["=1"]
  queued: ["=0"]
  quorum.losses: ["=0"]
