# Reports are local, so the latency does not affect suspicion or failure. It affects the pause: the request is sent at
# 1050 ms, and the responses arrive 100 ms later.
apiVersion: faultline/v2
name: sc-28-latency-50
about: with 50 ms of extra latency, a recovery starts 100 ms later, after the round trip of the pause request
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
