# Test 4 of 18 in Phase45E2EValidationTest of Luciferase (github.com/Hellblazer/Luciferase): partition 0 of 5
# crashes at 0 and is reported at 0 and 50 ms; all five phases and a recovery within 1.7 s are asserted.
apiVersion: faultline/v2
name: single-crash
about: one of five partitions crashes, goes through all phases of a recovery and is back after 1275 ms
topology: { partitions: 5 }
protocol:
  suspicion: { policy: confirming, confirm: 1s }
  recovery: { maxConcurrent: 3, lockTimeout: 30s, stops: all, starts: any }
phases: { chaos: 10s }
faults:
  - at: 0s
    crash: { partitions: [P0] }
script:
  - at: 0s
    report: { partitions: [P0] }
  - at: 50ms
    report: { partitions: [P0] }
expect:
  sometimes: [recovery-completed]
  observed:
    - { at: 0s, partition-down: { partition: P0 } }
    - { at: 50ms, status-changed: { partition: P0, to: suspected } }
    - { at: 1050ms, status-changed: { partition: P0, to: failed } }
    - { at: 1275ms, phase-entered: { partition: P0, phase: complete } }
    - { at: 1275ms, status-changed: { partition: P0, to: healthy } }
    - { at: 1275ms, partition-up: { partition: P0 } }
    - { between: 0s..1700ms, phase-entered: { partition: P0, phase: complete } }
  order:
    - - phase-entered: { partition: P0, phase: detecting }
      - phase-entered: { partition: P0, phase: redistributing }
      - phase-entered: { partition: P0, phase: rebalancing }
      - phase-entered: { partition: P0, phase: validating }
      - phase-entered: { partition: P0, phase: complete }
thresholds:
  detection.latency: ["max=1050ms"]
  recovery.latency: ["max=225ms", "max<1700ms"]
