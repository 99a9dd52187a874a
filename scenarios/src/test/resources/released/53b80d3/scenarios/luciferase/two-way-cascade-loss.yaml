# Test 8 of 18 in Phase45E2EValidationTest of Luciferase (github.com/Hellblazer/Luciferase): shards 0 and 1 of 5 fail
# 200 ms apart, and 5 % of messages are lost. The test asserts a total time below 8 s. The test never actually loses a
# message. Here lost messages are retransmitted after 200 ms, and with this seed the pause waits for the first of them.
apiVersion: faultline/v2
name: two-way-cascade-loss
about: two of five shards fail on a lossy network; both recoveries start after a lost message is retransmitted
topology: { partitions: 5 }
protocol:
  suspicion: { policy: confirming, confirm: 1s }
  recovery: { maxConcurrent: 3, lockTimeout: 30s, stops: all }
phases: { chaos: 10s }
faults:
  - at: 0s
    message-loss: { chance: 5% }
script:
  - at: 0s
    report: { partitions: [P0] }
  - at: 50ms
    report: { partitions: [P0] }
  - at: 200ms
    report: { partitions: [P1] }
  - at: 250ms
    report: { partitions: [P1] }
expect:
  sometimes: [recovery-completed, message-lost]
  observed:
    - { at: 1050ms, status-changed: { partition: P0, to: failed } }
    - { at: 1050ms, message-dropped: { message: pause } }
    - { at: 1250ms, quiesced: { waited: 200ms } }
    - { at: 1250ms, status-changed: { partition: P1, to: failed } }
    - { at: 1475ms, phase-entered: { partition: P0, phase: complete } }
    - { at: 1475ms, phase-entered: { partition: P1, phase: complete } }
    - { count: 2, between: 0s..8s, phase-entered: { phase: complete } }
