apiVersion: faultline/v2
name: sc-24-cooldown
about: a partition comes back every half second, and every second time no partition is asked to join again
topology: { partitions: 5 }
protocol:
  suspicion: { policy: counting }
  dependencies: { of: { P1: [P0] } }
  recovery: { stops: all }
phases: { chaos: 5s }
script:
  - at: 775ms
    report: { partitions: [P0], times: 2 }
  - at: 1275ms
    report: { partitions: [P0], times: 2 }
  - at: 1775ms
    report: { partitions: [P0], times: 2 }
  - at: 2275ms
    report: { partitions: [P0], times: 2 }
expect:
  sometimes: [recovery-completed]
  observed:
    - { at: 1s, rejoin-asked: { partition: P0 } }
    - { at: 1500ms, rejoin-skipped: { partition: P0, since: 500ms } }
    - { at: 2s, rejoin-asked: { partition: P0 } }
    - { at: 2500ms, rejoin-skipped: { partition: P0, since: 500ms } }
    - { count: 2, rejoin-asked: { partition: P0 } }
    - { count: 2, rejoin-asked: { partition: P1 } }
thresholds:
  rejoins: ["=4"]
