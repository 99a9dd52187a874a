apiVersion: faultline/v2
name: sc-02-waits
about: with one slot, a second recovery waits until the first has finished
topology: { partitions: 5 }
protocol:
  suspicion: { policy: counting }
  recovery: { strategy: { kind: noop, delay: 100ms }, maxConcurrent: 1, stops: all }
phases: { chaos: 1s }
script:
  - at: 0s
    report: { partitions: [P0], times: 2 }
  - at: 10ms
    report: { partitions: [P1], times: 2 }
expect:
  never: [recovery-queued]
  observed:
    - { at: 0s, lock-granted: { partition: P0, waited: 0ms } }
    - { at: 10ms, lock-reserved: { partition: P1 } }
    - { at: 100ms, lock-released: { partition: P0 } }
    - { at: 100ms, lock-granted: { partition: P1, waited: 90ms } }
    - { at: 200ms, lock-released: { partition: P1 } }
    - { count: 2, lock-granted: {} }
    - { count: 0, lock-timed-out: {} }
thresholds:
  lock.wait: ["max=90ms", "min=0ms", "count=2"]
