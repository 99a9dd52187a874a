# Test 14 of 18 in Phase45E2EValidationTest of Luciferase (github.com/Hellblazer/Luciferase): the clock jumps 1
# s forward, and at 1100 ms all five partitions are asserted to be healthy. Nothing reads a clock there. Here
# heartbeats do, with the time-outs that the test configures: suspicion after 500 ms, failure 1 s later.
# Documented intervals in tests are 100 to 200 ms.
apiVersion: faultline/v2
name: clock-skew
about: a jump of one second is silence to a detector that suspects after half of one; the next heartbeats end the false alarm
topology: { partitions: 5, inStep: true }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 100ms, suspect: 500ms, failure: 1500ms, check: 50ms }
  suspicion: { policy: confirming, confirm: 1s }
  recovery: { maxConcurrent: 3, lockTimeout: 30s }
phases: { warmup: 1s, chaos: 10s }
faults:
  - at: 20ms
    clock-skew: { nodes: [coordinator], by: +1s }
expect:
  sometimes: [suspicion-withdrawn]
  never: [partition-failed]
  observed:
    - { count: 5, at: 50ms, status-changed: { to: suspected, reason: heartbeat-miss } }
    - { at: 50ms, quorum-lost: { active: 2, total: 5 } }
    - { count: 5, at: 100ms, status-changed: { to: healthy, reason: false-alarm } }
    - { at: 100ms, quorum-restored: { active: 3, total: 5 } }
    - { count: 10, status-changed: {} }
    - { count: 0, between: 101ms..5s, status-changed: {} }
thresholds:
  false.suspicions: ["=5"]
  false.failures: ["=0"]
