# Reports are made where they are counted, so suspicion and failure do not meet the latency. The pause does: it
# goes out at 1050 ms, and the answers are back 2000 ms later.
apiVersion: faultline/v2
name: sc-28-latency-1000
about: where every message takes a second more, a recovery begins two seconds later, when the pause has been there and back
topology: { partitions: 5 }
protocol:
  suspicion: { policy: confirming, confirm: 1s }
  recovery: { maxConcurrent: 3, stops: all }
phases: { chaos: 10s }
faults:
  - at: 0s
    message-delay: { extra: 1s }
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
    - { at: 3050ms, quiesced: { waited: 2s } }
    - { at: 3050ms, phase-entered: { partition: P0, phase: detecting } }
    - { at: 3275ms, phase-entered: { partition: P0, phase: complete } }
    - { at: 3275ms, status-changed: { partition: P0, to: healthy } }
    - { count: 3, status-changed: {} }
thresholds:
  suspicion.latency: ["max=50ms", "max<100ms"]
  recovery.latency: ["max=2225ms", "max<3950ms"]
  message.delay: ["min=1s", "max=1s"]
