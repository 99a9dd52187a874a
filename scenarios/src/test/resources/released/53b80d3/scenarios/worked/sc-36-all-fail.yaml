apiVersion: faultline/v2
name: sc-36-all-fail
about: when even a full rebuild fails, an operator is notified after nine attempts and 900 ms of backoff
topology: { partitions: 3 }
protocol:
  suspicion: { policy: counting }
  recovery: { strategy: { kind: cascading, sync: { takes: 40ms, failure: 100% }, transfer: { takes: 60ms, failure: 100% } }, stops: all }
phases: { chaos: 10s }
faults:
  - at: 0s
    failing-recovery: { partitions: [P1] }
script:
  - at: 0s
    report: { partitions: [P1], times: 2 }
expect:
  never: [recovery-completed]
  observed:
    - { at: 40ms, attempt-finished: { partition: P1, attempt: 1, succeeded: false } }
    - { at: 40ms, retry-scheduled: { partition: P1, attempt: 1, backoff: 100ms } }
    - { at: 180ms, attempt-finished: { partition: P1, attempt: 2, succeeded: false } }
    - { at: 180ms, retry-scheduled: { partition: P1, attempt: 2, backoff: 200ms } }
    - { at: 420ms, attempt-finished: { partition: P1, attempt: 3, succeeded: false } }
    - { at: 420ms, retry-scheduled: { partition: P1, attempt: 3, backoff: 0ms } }
    - { at: 480ms, attempt-finished: { partition: P1, attempt: 4, succeeded: false } }
    - { at: 480ms, retry-scheduled: { partition: P1, attempt: 4, backoff: 100ms } }
    - { at: 640ms, attempt-finished: { partition: P1, attempt: 5, succeeded: false } }
    - { at: 640ms, retry-scheduled: { partition: P1, attempt: 5, backoff: 200ms } }
    - { at: 900ms, attempt-finished: { partition: P1, attempt: 6, succeeded: false } }
    - { at: 900ms, retry-scheduled: { partition: P1, attempt: 6, backoff: 0ms } }
    - { at: 1125ms, attempt-finished: { partition: P1, attempt: 7, succeeded: false } }
    - { at: 1125ms, retry-scheduled: { partition: P1, attempt: 7, backoff: 100ms } }
    - { at: 1450ms, attempt-finished: { partition: P1, attempt: 8, succeeded: false } }
    - { at: 1450ms, retry-scheduled: { partition: P1, attempt: 8, backoff: 200ms } }
    - { at: 1875ms, attempt-finished: { partition: P1, attempt: 9, succeeded: false } }
    - { at: 1875ms, escalated: { partition: P1, cause: retries-exhausted } }
    - { count: 9, attempt-finished: { succeeded: false } }
    - { count: 9, attempt-finished: {} }
    - { count: 8, retry-scheduled: {} }
    - { count: 3, retry-scheduled: { backoff: 100ms } }
    - { count: 3, retry-scheduled: { backoff: 200ms } }
    - { count: 2, retry-scheduled: { backoff: 0ms } }
thresholds:
  attempts: ["=9"]
  escalations: ["=1"]
