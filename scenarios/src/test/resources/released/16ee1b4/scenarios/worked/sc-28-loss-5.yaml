# With this seed one of the messages that the pause waits for is lost, once: 50 + 1000 + 200 + 225 ms.
apiVersion: faultline/v2
name: sc-28-loss-5
about: a pause that is lost on its way is sent again after 200 ms, and that is how much later the recovery is complete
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
expect:
  sometimes: [recovery-completed, message-lost]
  observed:
    - { count: 1, at: 1050ms, message-dropped: { message: pause } }
    - { count: 0, at: 1050ms, message-dropped: { message: quiesced } }
    - { at: 1050ms, status-changed: { partition: P0, to: failed } }
    - { at: 1250ms, quiesced: { waited: 200ms } }
    - { count: 1, at: 1475ms, phase-entered: { phase: complete } }
    - { count: 1, at: 1475ms, status-changed: { to: healthy } }
    - { count: 3, status-changed: {} }
thresholds:
  suspicion.latency: ["max=50ms", "max<100ms"]
  recovery.latency: ["max=425ms", "max<3950ms"]
