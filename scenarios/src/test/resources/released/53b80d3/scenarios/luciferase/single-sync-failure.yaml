# Test 3 of 18 in Phase45E2EValidationTest of Luciferase (github.com/Hellblazer/Luciferase): shard 3 of 5 fails to
# synchronise its ghosts, which the test simulates with broken barriers. The test asserts suspicion within 100 ms and
# that a recovery has started. It starts the recovery at 100 ms, when the shard is only suspected; here the failure must
# be confirmed first.
apiVersion: faultline/v2
name: single-sync-failure
about: one of five shards fails to synchronise twice; these reports are counted separately, with the same outcome
topology: { partitions: 5 }
protocol:
  suspicion: { policy: confirming, confirm: 1s }
  recovery: { maxConcurrent: 3, lockTimeout: 30s, stops: all }
phases: { chaos: 10s }
script:
  - at: 0s
    report: { partitions: [P3], kind: sync-failure }
  - at: 50ms
    report: { partitions: [P3], kind: sync-failure }
expect:
  sometimes: [recovery-completed]
  observed:
    - { at: 50ms, status-changed: { partition: P3, to: suspected, reason: sync-failure } }
    - { at: 1050ms, status-changed: { partition: P3, to: failed } }
    - { at: 1275ms, phase-entered: { partition: P3, phase: complete } }
    - { at: 1275ms, status-changed: { partition: P3, to: healthy } }
    - { count: 3, status-changed: {} }
thresholds:
  suspicion.latency: ["max=50ms", "max<100ms"]
