# Test 12 of 18 in Phase45E2EValidationTest of Luciferase (github.com/Hellblazer/Luciferase): the clock is set 1
# s forward, and then partitions 0 and 1 of 5 fail together; suspicion within 200 ms and a total below 3 s after
# the step are asserted. All that reads a clock there is the confirmation, which is polled.
apiVersion: faultline/v2
name: two-at-once-skew
about: a clock that was set before anything went wrong is of no consequence to what is measured by it afterwards
topology: { partitions: 5 }
protocol:
  suspicion: { policy: confirming, confirm: 1s, poll: 50ms }
  recovery: { maxConcurrent: 3, lockTimeout: 30s, stops: all }
phases: { chaos: 10s }
faults:
  - at: 0s
    clock-skew: { nodes: [coordinator], by: +1s }
script:
  - at: 1s
    report: { partitions: [P0, P1] }
  - at: 1050ms
    report: { partitions: [P0, P1] }
expect:
  sometimes: [recovery-completed]
  observed:
    - { at: 1050ms, status-changed: { partition: P0, to: suspected } }
    - { at: 2050ms, status-changed: { partition: P0, to: failed } }
    - { at: 2275ms, phase-entered: { partition: P0, phase: complete } }
    - { at: 2275ms, status-changed: { partition: P0, to: healthy } }
    - { at: 1050ms, status-changed: { partition: P1, to: suspected } }
    - { at: 2050ms, status-changed: { partition: P1, to: failed } }
    - { at: 2275ms, phase-entered: { partition: P1, phase: complete } }
    - { at: 2275ms, status-changed: { partition: P1, to: healthy } }
    - { count: 2, between: 1s..3s, phase-entered: { phase: complete } }
thresholds:
  suspicion.latency: ["max=50ms", "max<200ms"]
