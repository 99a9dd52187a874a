# Test 3 of 18 in Phase45E2EValidationTest of Luciferase (github.com/Hellblazer/Luciferase): partition 3 of 5
# fails to synchronise its ghosts, which the test plays as broken barriers; suspicion within 100 ms is asserted,
# and that a recovery has begun. It begins at 100 ms, of a partition that is only suspected; here it has to be
# confirmed first.
apiVersion: faultline/v2
name: single-sync-failure
about: one of five partitions fails to synchronise twice; such reports are counted by themselves, to the same end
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
