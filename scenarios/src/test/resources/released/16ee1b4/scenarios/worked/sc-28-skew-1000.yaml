# The clock is set forward at 310 ms, when suspicion has stood since 50 ms. Standing suspicion is looked at every
# 50 ms. At the next look, at 350 ms, the time for it is over.
apiVersion: faultline/v2
name: sc-28-skew-1000
about: a clock that is set a second forward while suspicion stands confirms a failure at the next look
topology: { partitions: 5 }
protocol:
  suspicion: { policy: confirming, confirm: 1s, poll: 50ms }
  recovery: { maxConcurrent: 3, stops: all }
phases: { chaos: 10s }
faults:
  - at: 310ms
    clock-skew: { nodes: [coordinator], by: +1s }
script:
  - at: 0s
    report: { partitions: [P0, P1] }
  - at: 50ms
    report: { partitions: [P0, P1] }
expect:
  sometimes: [recovery-completed]
  observed:
    - { count: 2, at: 50ms, status-changed: { to: suspected } }
    - { count: 2, at: 350ms, status-changed: { to: failed, reason: confirmed } }
    - { count: 2, at: 575ms, phase-entered: { phase: complete } }
    - { count: 2, at: 575ms, status-changed: { to: healthy } }
    - { count: 6, status-changed: {} }
thresholds:
  suspicion.latency: ["max=50ms", "max<100ms"]
  confirmation.latency: ["max=300ms"]
  detection.latency: ["max=350ms"]
  recovery.latency: ["max=225ms", "max<1700ms"]
