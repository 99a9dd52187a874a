# P0's recovery fails and is escalated to an operator, who requests it repeatedly.
apiVersion: faultline/v2
name: sc-02-ten-requests
about: of ten simultaneous requests to recover one shard, one is granted and nine are refused
topology: { partitions: 3 }
protocol:
  suspicion: { policy: counting }
  recovery: { strategy: { kind: noop, delay: 100ms }, maxConcurrent: 2, attempts: 1, stops: all }
phases: { chaos: 1s }
faults:
  - during: 0s..150ms
    failing-recovery: { partitions: [P0] }
script:
  - at: 0s
    report: { partitions: [P0], times: 2 }
  - at: 200ms
    operator-retry: { partition: P0 }
  - at: 200ms
    operator-retry: { partition: P0 }
  - at: 200ms
    operator-retry: { partition: P0 }
  - at: 200ms
    operator-retry: { partition: P0 }
  - at: 200ms
    operator-retry: { partition: P0 }
  - at: 200ms
    operator-retry: { partition: P0 }
  - at: 200ms
    operator-retry: { partition: P0 }
  - at: 200ms
    operator-retry: { partition: P0 }
  - at: 200ms
    operator-retry: { partition: P0 }
  - at: 200ms
    operator-retry: { partition: P0 }
expect:
  observed:
    - { at: 100ms, escalated: { partition: P0, cause: retries-exhausted } }
    - { at: 200ms, count: 1, lock-granted: { partition: P0, waited: 0ms } }
    - { at: 200ms, count: 9, lock-refused: { partition: P0, cause: already-recovering } }
    - { count: 2, lock-granted: {} }
    - { count: 9, lock-refused: {} }
    - { count: 2, lock-reserved: {} }
    - { at: 300ms, attempt-finished: { partition: P0, attempt: 1, succeeded: true } }
    - { count: 2, attempt-finished: {} }
