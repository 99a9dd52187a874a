# Test 17 of 18 in Phase45E2EValidationTest of Luciferase (github.com/Hellblazer/Luciferase): every round trip takes 100
# ms, and shard 0 of 5 is reported at 0 and 50 ms. The test asserts suspicion between 50 and 300 ms and a total time
# below 3 s. Reports are local, so the latency affects only the pause.
apiVersion: faultline/v2
name: network-latency
about: a 100 ms round trip delays a recovery by 100 ms, because operations are paused first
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
expect:
  sometimes: [recovery-completed]
  observed:
    - { at: 50ms, status-changed: { partition: P0, to: suspected } }
    - { at: 1050ms, status-changed: { partition: P0, to: failed } }
    - { at: 1150ms, quiesced: { waited: 100ms } }
    - { at: 1375ms, phase-entered: { partition: P0, phase: complete } }
    - { between: 0s..3s, phase-entered: { partition: P0, phase: complete } }
thresholds:
  suspicion.latency: ["min>=50ms", "max<300ms"]
  recovery.latency: ["max=325ms"]
