apiVersion: faultline/v2
name: sc-09-no-confirmation
about: with no confirmation time, a shard is suspected and then declared failed at the same instant
topology: { partitions: 3 }
protocol:
  suspicion: { policy: confirming, confirm: 0ms }
  recovery: { stops: all }
phases: { chaos: 5s }
script:
  - at: 100ms
    report: { partitions: [P1], times: 2 }
expect:
  observed:
    - { at: 100ms, status-changed: { partition: P1, to: suspected, reason: barrier-timeout } }
    - { at: 100ms, status-changed: { partition: P1, to: failed, reason: confirmed } }
    - { at: 325ms, phase-entered: { partition: P1, phase: complete }, by: recovery of P1 }
    - { count: 3, status-changed: {} }
  order:
    - - status-changed: { partition: P1, from: healthy, to: suspected }
      - status-changed: { partition: P1, from: suspected, to: failed }
