apiVersion: faultline/v2
name: sc-04-one-of-three
about: one of three shards fails and recovers, and nothing is reported about the other two
topology: { partitions: 3 }
protocol:
  suspicion: { policy: confirming, confirm: 500ms }
  recovery: { stops: all }
phases: { chaos: 5s }
script:
  - at: 0s
    report: { partitions: [P0], times: 2 }
expect:
  observed:
    - { at: 0s, status-changed: { partition: P0, to: suspected } }
    - { at: 500ms, status-changed: { partition: P0, to: failed, reason: confirmed } }
    - { at: 725ms, phase-entered: { partition: P0, phase: complete }, by: recovery of P0 }
    - { at: 725ms, status-changed: { partition: P0, to: healthy, reason: recovered } }
    - { count: 3, status-changed: {} }
    - { count: 0, status-changed: { partition: P1 } }
    - { count: 0, status-changed: { partition: P2 } }
thresholds:
  recovery.latency: ["max=225ms", "count=1"]
