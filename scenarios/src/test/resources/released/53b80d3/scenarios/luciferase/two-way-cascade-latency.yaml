# Test 7 of 18 in Phase45E2EValidationTest of Luciferase (github.com/Hellblazer/Luciferase): shards 0 and 1 of 5 fail
# 300 ms apart, and every message takes 50 ms longer. The test asserts a total time below 6 s. No message in the test is
# subject to that latency; here the pause before a recovery takes a round trip.
apiVersion: faultline/v2
name: two-way-cascade-latency
about: two of five shards fail in succession on a slow network; the first recovery waits for a round trip, and the second shares its pause
topology: { partitions: 5 }
protocol:
  suspicion: { policy: confirming, confirm: 1s }
  recovery: { maxConcurrent: 3, lockTimeout: 30s, stops: all }
phases: { chaos: 10s }
faults:
  - at: 0s
    message-delay: { extra: 50ms }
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
    - { at: 1150ms, quiesced: { waited: 100ms } }
    - { at: 1375ms, phase-entered: { partition: P0, phase: complete } }
    - { at: 1350ms, status-changed: { partition: P1, to: failed } }
    - { at: 1575ms, phase-entered: { partition: P1, phase: complete } }
    - { count: 1, paused: {} }
    - { count: 2, between: 0s..6s, phase-entered: { phase: complete } }
thresholds:
  recovery.latency: ["max=325ms"]
  message.delay: ["min=50ms", "max=50ms"]
