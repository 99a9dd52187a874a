# P1 waits from 10 ms to 60 ms. A shard that fails at 60 ms still counts P1 as in progress, because reports are
# processed before timeouts. Later, P3 finds P2 recovering and P1 queued again.
apiVersion: faultline/v2
name: sc-02-gives-up
about: a recovery that times out waiting for a slot no longer counts as in progress, and is retried when a shard becomes healthy
topology: { partitions: 9 }
protocol:
  suspicion: { policy: counting }
  recovery: { strategy: { kind: noop, delay: 100ms }, maxConcurrent: 1, lockTimeout: 50ms, stops: all }
phases: { chaos: 1s }
script:
  - at: 0s
    report: { partitions: [P0], times: 2 }
  - at: 10ms
    report: { partitions: [P1], times: 2 }
  - at: 60ms
    report: { partitions: [P2], times: 2 }
  - at: 115ms
    report: { partitions: [P3], times: 2 }
expect:
  observed:
    - { at: 0s, lock-granted: { partition: P0, waited: 0ms } }
    - { at: 10ms, quorum-judged: { partition: P1, state: 1, in-progress: 1 } }
    - { at: 10ms, lock-reserved: { partition: P1 } }
    - { at: 60ms, quorum-judged: { partition: P2, state: 1, in-progress: 2 } }
    - { at: 60ms, lock-timed-out: { partition: P1 } }
    - { at: 60ms, queued: { partition: P1, depth: 1 } }
    - { at: 100ms, lock-granted: { partition: P2, waited: 40ms } }
    - { at: 100ms, drained: { count: 1 } }
    - { at: 100ms, lock-reserved: { partition: P1 } }
    - { at: 115ms, quorum-judged: { partition: P3, state: 1, in-progress: 2 } }
    - { at: 150ms, lock-timed-out: { partition: P1 } }
    - { at: 165ms, lock-timed-out: { partition: P3 } }
    - { at: 200ms, drained: { count: 2 } }
    - { at: 200ms, lock-granted: { partition: P1, waited: 0ms } }
    - { at: 250ms, lock-timed-out: { partition: P3 } }
    - { at: 300ms, lock-granted: { partition: P3, waited: 0ms } }
    - { count: 4, lock-timed-out: {} }
    - { count: 4, lock-granted: {} }
  order:
    - - quorum-judged: { partition: P2, in-progress: 2 }
      - lock-reserved: { partition: P2 }
      - lock-timed-out: { partition: P1 }
      - queued: { partition: P1 }
