# P1 fails while the answers to the pause of P0 are still on their way, and waits along: 1050 + 2000 + 225 ms.
apiVersion: faultline/v2
name: sc-28-two-latency-1000
about: where every message takes a second more, two recoveries wait two seconds for the same pause, and are complete together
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
  - at: 300ms
    report: { partitions: [P1] }
  - at: 350ms
    report: { partitions: [P1] }
expect:
  sometimes: [recovery-completed]
  observed:
    - { at: 1050ms, status-changed: { partition: P0, to: failed } }
    - { at: 1350ms, status-changed: { partition: P1, to: failed } }
    - { at: 3050ms, quiesced: { waited: 2s } }
    - { count: 2, at: 3275ms, phase-entered: { phase: complete } }
    - { count: 2, at: 3275ms, status-changed: { to: healthy } }
    - { count: 1, paused: {} }
    - { count: 6, status-changed: {} }
thresholds:
  suspicion.latency: ["max=50ms"]
  recovery.latency: ["min=1925ms", "max=2225ms"]
