apiVersion: faultline/v2
name: sc-09-polled
about: a suspicion that is polled every three seconds is confirmed once, at the first poll after the confirmation time
topology: { partitions: 3 }
protocol:
  suspicion: { policy: confirming, confirm: 1s, poll: 3s }
  recovery: { stops: all }
phases: { chaos: 20s }
script:
  - at: 10s
    report: { partitions: [P1], times: 2 }
expect:
  observed:
    - { at: 10s, status-changed: { partition: P1, to: suspected } }
    - { at: 12s, status-changed: { partition: P1, to: failed, reason: confirmed } }
    - { count: 1, status-changed: { to: failed } }
    - { at: 12225ms, phase-entered: { partition: P1, phase: complete }, by: recovery of P1 }
