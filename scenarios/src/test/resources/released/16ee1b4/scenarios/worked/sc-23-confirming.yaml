apiVersion: faultline/v2
name: sc-23-confirming
about: a barrier finds a crash only after two broken rounds and the confirmation time, 15 s with the usual settings
topology: { partitions: 3 }
protocol:
  suspicion: { policy: confirming, confirm: 5s }
  barrier: { timeout: 5s }
  recovery: { stops: all, starts: any }
phases: { chaos: 20s }
faults:
  - at: 0s
    crash: { partitions: [P2] }
script:
  - at: 0s
    arrive: { partitions: [P0, P1] }
  - at: 5s
    arrive: { partitions: [P0, P1] }
expect:
  sometimes: [recovery-completed]
  observed:
    - { at: 0s, round-opened: { round: 1, expected: 3 } }
    - { at: 5s, round-broken: { round: 1, missing: [P2] } }
    - { at: 5s, round-opened: { round: 2, expected: 3 } }
    - { at: 10s, round-broken: { round: 2, missing: [P2] } }
    - { count: 2, round-broken: {} }
    - { count: 2, reported: { partition: P2 } }
    - { at: 10s, status-changed: { partition: P2, to: suspected } }
    - { at: 15s, status-changed: { partition: P2, to: failed } }
    - { at: 15225ms, phase-entered: { partition: P2, phase: complete } }
    - { at: 15225ms, status-changed: { partition: P2, to: healthy, reason: recovered } }
    - { at: 15225ms, partition-up: { partition: P2 } }
    - { count: 3, status-changed: {} }
