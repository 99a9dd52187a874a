# Test 16 of 18 in Phase45E2EValidationTest of Luciferase (github.com/Hellblazer/Luciferase): the clock jumps 500 ms
# forward, and shards 0 and 1 of 5 fail 100 ms apart. The test's assertion that timestamps stay in order checks a
# constant. Only the confirmation, which is polled, reads a clock.
apiVersion: faultline/v2
name: two-way-cascade-skew
about: a clock jump before two failures changes neither their order nor their timing
topology: { partitions: 5 }
protocol:
  suspicion: { policy: confirming, confirm: 1s, poll: 50ms }
  recovery: { maxConcurrent: 3, lockTimeout: 30s, stops: all }
phases: { chaos: 10s }
faults:
  - at: 0s
    clock-skew: { nodes: [coordinator], by: +500ms }
script:
  - at: 0s
    report: { partitions: [P0] }
  - at: 50ms
    report: { partitions: [P0] }
  - at: 100ms
    report: { partitions: [P1] }
  - at: 150ms
    report: { partitions: [P1] }
expect:
  sometimes: [recovery-completed]
  observed:
    - { at: 50ms, status-changed: { partition: P0, to: suspected } }
    - { at: 1050ms, status-changed: { partition: P0, to: failed } }
    - { at: 1275ms, phase-entered: { partition: P0, phase: complete } }
    - { at: 1275ms, status-changed: { partition: P0, to: healthy } }
    - { at: 150ms, status-changed: { partition: P1, to: suspected } }
    - { at: 1150ms, status-changed: { partition: P1, to: failed } }
    - { at: 1375ms, phase-entered: { partition: P1, phase: complete } }
    - { at: 1375ms, status-changed: { partition: P1, to: healthy } }
  order:
    - - status-changed: { partition: P0, to: suspected }
      - status-changed: { partition: P1, to: suspected }
      - status-changed: { partition: P0, to: failed }
      - status-changed: { partition: P1, to: failed }
      - status-changed: { partition: P0, to: healthy }
      - status-changed: { partition: P1, to: healthy }
