# Test 18 of 18 in Phase45E2EValidationTest of Luciferase (github.com/Hellblazer/Luciferase): 5 % of all
# messages are lost, and partition 0 of 5 is reported at 0 and 50 ms; that it is suspected, and a total below 5
# s, are asserted. In the test no message is lost; here lost ones are sent again after 200 ms, and with this
# seed the first is one that the pause waits for.
apiVersion: faultline/v2
name: packet-loss
about: one of five partitions fails on a lossy network; its recovery begins when a lost message has been sent again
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
