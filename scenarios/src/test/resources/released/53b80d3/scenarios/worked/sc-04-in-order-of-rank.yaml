apiVersion: faultline/v2
name: sc-04-in-order-of-rank
about: shards that fail simultaneously recover in rank order, regardless of the order of the reports
topology: { partitions: 7 }
protocol:
  suspicion: { policy: confirming, confirm: 500ms }
  recovery: { maxConcurrent: 1, stops: all }
phases: { chaos: 5s }
script:
  - at: 0s
    report: { partitions: [P5, P1, P3] }
  - at: 50ms
    report: { partitions: [P5, P1, P3] }
expect:
  observed:
    - { at: 775ms, phase-entered: { partition: P1, phase: complete }, by: recovery of P1 }
    - { at: 1s, phase-entered: { partition: P3, phase: complete }, by: recovery of P3 }
    - { at: 1225ms, phase-entered: { partition: P5, phase: complete }, by: recovery of P5 }
    - { at: 775ms, lock-granted: { partition: P3, waited: 225ms } }
    - { at: 1s, lock-granted: { partition: P5, waited: 450ms } }
    - { count: 3, resumed: { paused: 225ms } }
    - { count: 3, paused: {} }
  order:
    - - status-changed: { partition: P1, to: failed }
      - status-changed: { partition: P3, to: failed }
      - status-changed: { partition: P5, to: failed }
      - phase-entered: { partition: P1, phase: complete }
      - resumed: {}
      - paused: {}
      - phase-entered: { partition: P3, phase: complete }
      - phase-entered: { partition: P5, phase: complete }
thresholds:
  pauses: ["=3"]
