# The shard is suspected at 50 ms, and the clock jumps forward at 310 ms. Suspicions are polled every 50 ms. At 550 ms,
# the clock shows that 1000 ms have passed since the suspicion.
apiVersion: faultline/v2
name: sc-28-skew-500
about: a 500 ms clock jump during a suspicion confirms the failure 500 ms early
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
