apiVersion: faultline/v2
name: sc-23-rounds-go-on
about: if rounds continue during confirmation, the next round breaks at the same instant as the failure, just before it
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
  - at: 10s
    arrive: { partitions: [P0, P1] }
expect:
  observed:
    - { at: 5s, round-broken: { round: 1, missing: [P2] } }
    - { at: 10s, round-broken: { round: 2, missing: [P2] } }
    - { at: 10s, status-changed: { partition: P2, to: suspected } }
    - { at: 15s, round-broken: { round: 3, missing: [P2] } }
    - { at: 15s, reported: { partition: P2, consecutive: 3 } }
    - { at: 15s, status-changed: { partition: P2, to: failed, reason: confirmed } }
    - { at: 15225ms, phase-entered: { partition: P2, phase: complete }, by: recovery of P2 }
    - { count: 3, round-broken: {} }
  order:
    - - round-broken: { round: 3 }
      - reported: { partition: P2, consecutive: 3 }
      - status-changed: { partition: P2, to: failed }
