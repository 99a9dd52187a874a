apiVersion: faultline/v2
name: sc-09-boundary
about: a suspicion that is one nanosecond short of the confirmation time is not yet a failure
topology: { partitions: 3 }
protocol:
  suspicion: { policy: confirming, confirm: 1s }
  recovery: { stops: all }
phases: { chaos: 15s }
script:
  - at: 10s
    report: { partitions: [P1], times: 2 }
expect:
  observed:
    - { at: 10s, status-changed: { partition: P1, to: suspected } }
    - { between: 10s..10999999999ns, count: 0, status-changed: { to: failed } }
    - { at: 11s, status-changed: { partition: P1, to: failed, reason: confirmed } }
    - { count: 1, status-changed: { to: failed } }
