apiVersion: faultline/v2
name: sc-02-refused
about: a second recovery request for a recovering shard is refused immediately instead of queued
topology: { partitions: 3 }
protocol:
  suspicion: { policy: counting }
  recovery: { strategy: { kind: noop, delay: 100ms }, maxConcurrent: 1, stops: all }
phases: { chaos: 1s }
script:
  - at: 0s
    report: { partitions: [P0], times: 2 }
  - at: 10ms
    operator-retry: { partition: P0 }
expect:
  observed:
    - { at: 0s, lock-granted: { partition: P0, waited: 0ms }, by: coordinator }
    - { at: 10ms, lock-refused: { partition: P0, cause: already-recovering }, by: coordinator }
    - { at: 100ms, lock-released: { partition: P0 } }
    - { count: 1, lock-refused: {} }
    - { count: 1, lock-reserved: {} }
    - { count: 1, lock-granted: {} }
    - { count: 1, attempt-finished: { partition: P0, attempt: 1, succeeded: true } }
