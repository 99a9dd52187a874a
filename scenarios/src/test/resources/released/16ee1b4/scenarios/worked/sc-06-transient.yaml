apiVersion: faultline/v2
name: sc-06-transient
about: a sign of life between two reports keeps them from adding up, and a recovery that fails twice succeeds on its last attempt
topology: { partitions: 3 }
protocol:
  suspicion: { policy: confirming, confirm: 500ms }
  recovery: { stops: all }
phases: { chaos: 5s }
faults:
  - at: 0s
    failing-recovery: { partitions: [P1], attempts: 2 }
script:
  - at: 0s
    report: { partitions: [P1] }
  - at: 200ms
    sign-of-life: { partitions: [P1] }
  - at: 400ms
    report: { partitions: [P1] }
  - at: 600ms
    report: { partitions: [P1] }
expect:
  observed:
    - { at: 0s, reported: { partition: P1, consecutive: 1 } }
    - { at: 400ms, reported: { partition: P1, consecutive: 1 } }
    - { at: 600ms, reported: { partition: P1, consecutive: 2 } }
    - { between: 0s..599ms, count: 0, status-changed: {} }
    - { at: 600ms, status-changed: { partition: P1, to: suspected } }
    - { at: 1100ms, status-changed: { partition: P1, to: failed, reason: confirmed } }
    - { at: 1325ms, attempt-finished: { partition: P1, attempt: 1, succeeded: false } }
    - { at: 1325ms, retry-scheduled: { partition: P1, attempt: 1, backoff: 100ms } }
    - { at: 1425ms, phase-entered: { partition: P1, phase: detecting, attempt: 2 } }
    - { at: 1650ms, attempt-finished: { partition: P1, attempt: 2, succeeded: false } }
    - { at: 1650ms, retry-scheduled: { partition: P1, attempt: 2, backoff: 200ms } }
    - { at: 1850ms, phase-entered: { partition: P1, phase: detecting, attempt: 3 } }
    - { at: 2075ms, attempt-finished: { partition: P1, attempt: 3, succeeded: true } }
    - { at: 2075ms, status-changed: { partition: P1, to: healthy, reason: recovered } }
    - { count: 3, attempt-finished: {} }
    - { count: 2, retry-scheduled: {} }
    - { count: 3, quorum-judged: { partition: P1, state: 1 } }
    - { count: 3, status-changed: {} }
    - { count: 0, escalated: {} }
thresholds:
  attempts: ["=3"]
  successes: ["=1"]
  recovery.latency: ["max=975ms", "count=1"]
