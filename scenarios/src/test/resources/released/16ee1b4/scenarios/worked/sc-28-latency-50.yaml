# Reports are made where they are counted, so suspicion and failure do not meet the latency. The pause does: it
# goes out at 1050 ms, and the answers are back 100 ms later.
apiVersion: faultline/v2
name: sc-28-latency-50
about: where every message takes 50 ms more, a recovery begins 100 ms later, when the pause has been there and back
topology: { partitions: 5 }
protocol:
  suspicion: { policy: confirming, confirm: 1s }
  recovery: { maxConcurrent: 3, stops: all }
phases: { chaos: 10s }
faults:
  - at: 0s
    message-delay: { extra: 50ms }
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
    - { at: 1150ms, quiesced: { waited: 100ms } }
    - { at: 1150ms, phase-entered: { partition: P0, phase: detecting } }
    - { at: 1375ms, phase-entered: { partition: P0, phase: complete } }
    - { at: 1375ms, status-changed: { partition: P0, to: healthy } }
    - { count: 3, status-changed: {} }
thresholds:
  suspicion.latency: ["max=50ms", "max<300ms"]
  recovery.latency: ["max=325ms", "max<1950ms"]
  message.delay: ["min=50ms", "max=50ms"]
