# The clock is set forward at 310 ms, when suspicion has stood since 50 ms. Standing suspicion is looked at every
# 50 ms. At 550 ms it shows that 1000 ms have passed since 50 ms.
apiVersion: faultline/v2
name: sc-28-skew-500
about: a clock that is set half a second forward while suspicion stands confirms a failure half a second early
topology: { partitions: 5 }
protocol:
  suspicion: { policy: confirming, confirm: 1s, poll: 50ms }
  recovery: { maxConcurrent: 3, stops: all }
phases: { chaos: 10s }
faults:
  - at: 310ms
    clock-skew: { nodes: [coordinator], by: +500ms }
script:
  - at: 0s
    report: { partitions: [P0, P1] }
  - at: 50ms
    report: { partitions: [P0, P1] }
expect:
  sometimes: [recovery-completed]
  observed:
    - { count: 2, at: 50ms, status-changed: { to: suspected } }
    - { count: 2, at: 550ms, status-changed: { to: failed, reason: confirmed } }
    - { count: 2, at: 775ms, phase-entered: { phase: complete } }
    - { count: 2, at: 775ms, status-changed: { to: healthy } }
    - { count: 6, status-changed: {} }
thresholds:
  suspicion.latency: ["max=50ms", "max<100ms"]
  confirmation.latency: ["max=500ms"]
  detection.latency: ["max=550ms"]
  recovery.latency: ["max=225ms", "max<1700ms"]
