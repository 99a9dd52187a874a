apiVersion: faultline/v2
name: sc-36-barrier-fails
about: a recovery that only knows the meeting at the barrier gives up after three attempts and 300 ms of waiting
topology: { partitions: 3 }
protocol:
  suspicion: { policy: counting }
  recovery: { strategy: { kind: barrier-sync, sync: { takes: 40ms, failure: 100% } }, stops: all }
phases: { chaos: 10s }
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
    - { at: 420ms, escalated: { partition: P1, cause: retries-exhausted } }
    - { count: 3, attempt-finished: {} }
    - { count: 2, retry-scheduled: {} }
    - { count: 0, entities-moved: {} }
thresholds:
  attempts: ["=3"]
  successes: ["=0"]
