apiVersion: faultline/v2
name: sc-36-cascade
about: barrier recovery fails three times, and a state transfer recovers the shard on the fourth attempt
topology: { partitions: 3 }
protocol:
  suspicion: { policy: counting }
  recovery: { strategy: { kind: cascading, sync: { takes: 40ms, failure: 100% }, transfer: { takes: 60ms } }, stops: all }
phases: { chaos: 10s }
script:
  - at: 0s
    report: { partitions: [P1], times: 2 }
expect:
  sometimes: [recovery-completed]
  observed:
    - { at: 40ms, attempt-finished: { partition: P1, attempt: 1, succeeded: false } }
    - { at: 40ms, retry-scheduled: { partition: P1, attempt: 1, backoff: 100ms } }
    - { at: 180ms, attempt-finished: { partition: P1, attempt: 2, succeeded: false } }
    - { at: 180ms, retry-scheduled: { partition: P1, attempt: 2, backoff: 200ms } }
    - { at: 420ms, attempt-finished: { partition: P1, attempt: 3, succeeded: false } }
    - { at: 420ms, retry-scheduled: { partition: P1, attempt: 3, backoff: 0ms } }
    - { at: 480ms, attempt-finished: { partition: P1, attempt: 4, succeeded: true } }
    - { at: 480ms, status-changed: { partition: P1, to: healthy, reason: recovered } }
    - { count: 4, attempt-finished: {} }
    - { count: 3, retry-scheduled: {} }
    - { count: 0, entities-moved: {} }
thresholds:
  attempts: ["=4"]
  successes: ["=1"]
  recovery.latency: ["max=480ms"]
