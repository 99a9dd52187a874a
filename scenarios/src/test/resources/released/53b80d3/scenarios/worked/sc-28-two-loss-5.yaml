# P1 fails at the instant the last response arrives, when all shards are quiescent.
apiVersion: faultline/v2
name: sc-28-two-loss-5
about: two recoveries wait for the same lost message and finish together
seed: 1
topology: { partitions: 5 }
protocol:
  suspicion: { policy: confirming, confirm: 1s }
  recovery: { maxConcurrent: 3, stops: all }
phases: { chaos: 10s }
faults:
  - at: 0s
    message-loss: { chance: 5% }
script:
  - at: 0s
    report: { partitions: [P0] }
  - at: 50ms
    report: { partitions: [P0] }
  - at: 200ms
    report: { partitions: [P1] }
  - at: 250ms
    report: { partitions: [P1] }
expect:
  sometimes: [recovery-completed, message-lost]
  observed:
    - { count: 1, at: 1050ms, message-dropped: { message: pause } }
    - { count: 0, at: 1050ms, message-dropped: { message: quiesced } }
    - { at: 1050ms, status-changed: { partition: P0, to: failed } }
    - { at: 1250ms, status-changed: { partition: P1, to: failed } }
    - { at: 1250ms, quiesced: { waited: 200ms } }
    - { count: 2, at: 1475ms, phase-entered: { phase: complete } }
    - { count: 2, at: 1475ms, status-changed: { to: healthy } }
    - { count: 6, status-changed: {} }
thresholds:
  suspicion.latency: ["max=50ms", "max<100ms"]
  recovery.latency: ["max=425ms", "max<6950ms"]
