apiVersion: faultline/v2
name: sc-06-persistent
about: a recovery that fails every time is left to an operator after three attempts, and the partition stays failed
topology: { partitions: 3 }
protocol:
  suspicion: { policy: confirming, confirm: 500ms }
  recovery: { stops: all }
phases: { chaos: 5s }
faults:
  - at: 0s
    failing-recovery: { partitions: [P1] }
script:
  - at: 0s
    report: { partitions: [P1] }
  - at: 50ms
    report: { partitions: [P1] }
expect:
  never: [recovery-completed]
  observed:
    - { at: 550ms, status-changed: { partition: P1, to: failed, reason: confirmed } }
    - { at: 775ms, attempt-finished: { partition: P1, attempt: 1, succeeded: false } }
    - { at: 775ms, retry-scheduled: { partition: P1, attempt: 1, backoff: 100ms } }
    - { at: 1100ms, attempt-finished: { partition: P1, attempt: 2, succeeded: false } }
    - { at: 1100ms, retry-scheduled: { partition: P1, attempt: 2, backoff: 200ms } }
    - { at: 1525ms, attempt-finished: { partition: P1, attempt: 3, succeeded: false } }
    - { at: 1525ms, escalated: { partition: P1, cause: retries-exhausted } }
    - { count: 3, attempt-finished: {} }
    - { count: 2, retry-scheduled: {} }
    - { count: 1, escalated: {} }
    - { count: 0, status-changed: { to: healthy } }
    - { count: 3, paused: {} }
    - { count: 3, resumed: { paused: 225ms } }
thresholds:
  attempts: ["=3"]
  successes: ["=0"]
  escalations: ["=1"]
