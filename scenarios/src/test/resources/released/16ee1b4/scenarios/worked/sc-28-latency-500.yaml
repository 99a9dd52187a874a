# Reports are made where they are counted, so suspicion and failure do not meet the latency. The pause does: it
# goes out at 1050 ms, and the answers are back 1000 ms later.
apiVersion: faultline/v2
name: sc-28-latency-500
about: where every message takes 500 ms more, a recovery begins a second later, when the pause has been there and back
topology: { partitions: 5 }
protocol:
  suspicion: { policy: confirming, confirm: 1s }
  recovery: { maxConcurrent: 3, stops: all }
phases: { chaos: 10s }
faults:
  - at: 0s
    message-delay: { extra: 500ms }
script:
  - at: 0s
    report: { partitions: [P0] }
  - at: 50ms
    report: { partitions: [P0] }
expect:
  sometimes: [recovery-completed]
  observed:
    - { at: 50ms, status-changed: { partition: P0, to: suspected } }
    - { at: 1050ms, status-changed: { partition: P0, to: failed } }
    - { at: 2050ms, quiesced: { waited: 1s } }
    - { at: 2050ms, phase-entered: { partition: P0, phase: detecting } }
    - { at: 2275ms, phase-entered: { partition: P0, phase: complete } }
    - { at: 2275ms, status-changed: { partition: P0, to: healthy } }
    - { count: 3, status-changed: {} }
thresholds:
  suspicion.latency: ["max=50ms", "max<100ms"]
  recovery.latency: ["max=1225ms", "max<1950ms"]
  message.delay: ["min=500ms", "max=500ms"]
