apiVersion: faultline/v2
name: sc-02-fourth-request
about: four recoveries share three slots; the fourth waits, and gets one as soon as it is free
topology: { partitions: 9 }
protocol:
  suspicion: { policy: counting }
  recovery: { strategy: { kind: noop, delay: 300ms }, maxConcurrent: 3, lockTimeout: 100ms, stops: all }
phases: { chaos: 1s }
script:
  - at: 0s
    report: { partitions: [P0, P1, P2, P3], times: 2 }
expect:
  observed:
    - { at: 0s, lock-granted: { partition: P0, waited: 0ms } }
    - { at: 0s, lock-granted: { partition: P1, waited: 0ms } }
    - { at: 0s, lock-granted: { partition: P2, waited: 0ms } }
    - { at: 0s, lock-reserved: { partition: P3 } }
    - { at: 100ms, lock-timed-out: { partition: P3 } }
    - { at: 300ms, lock-released: { partition: P0 } }
    - { at: 300ms, lock-granted: { partition: P3, waited: 0ms } }
    - { at: 600ms, attempt-finished: { partition: P3, attempt: 1, succeeded: true } }
    - { count: 1, lock-timed-out: {} }
    - { count: 4, lock-granted: {} }
  order:
    - - lock-timed-out: { partition: P3 }
      - lock-released: { partition: P0 }
      - drained: { count: 1 }
      - lock-reserved: { partition: P3 }
      - lock-granted: { partition: P3 }
      - lock-released: { partition: P1 }
