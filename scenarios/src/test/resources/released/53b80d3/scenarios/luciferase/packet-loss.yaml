# Test 18 of 18 in Phase45E2EValidationTest of Luciferase (github.com/Hellblazer/Luciferase): 5 % of messages are lost,
# and shard 0 of 5 is reported at 0 and 50 ms. The test asserts that the shard is suspected and that the total time is
# below 5 s. The test never actually loses a message. Here lost messages are retransmitted after 200 ms, and with this
# seed the pause waits for the first of them.
apiVersion: faultline/v2
name: packet-loss
about: one of five shards fails on a lossy network; its recovery starts after a lost message is retransmitted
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
expect:
  sometimes: [recovery-completed, message-lost]
  observed:
    - { at: 50ms, status-changed: { partition: P0, to: suspected } }
    - { at: 1050ms, status-changed: { partition: P0, to: failed } }
    - { at: 1050ms, message-dropped: { message: pause } }
    - { at: 1250ms, quiesced: { waited: 200ms } }
    - { at: 1475ms, phase-entered: { partition: P0, phase: complete } }
    - { between: 0s..5s, phase-entered: { partition: P0, phase: complete } }
