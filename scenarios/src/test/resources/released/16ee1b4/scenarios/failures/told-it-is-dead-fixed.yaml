# failures/told-it-is-dead with members that contradict, as those of memberlist do.
apiVersion: faultline/v2
name: told-it-is-dead-fixed
about: a healthy node contradicts a false alarm, and goes on serving
topology:
  partitions: 12
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
  members: { declaredFailed: refute, restart: 30s }
phases: { chaos: 20s, quiet: 60s }
faults:
  - during: 3s..9s
    message-loss: { messages: [heartbeat], from: [n4], to: [coordinator] }
observe: { messages: false }
expect:
  tolerates: [no-false-failure]
  never: [self-inflicted-outage]
  sometimes: [partition-suspected]
