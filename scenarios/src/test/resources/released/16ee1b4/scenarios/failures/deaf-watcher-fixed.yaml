# failures/deaf-watcher with two accusers instead of one.
apiVersion: faultline/v2
name: deaf-watcher-fixed
about: two reports are needed to declare a shard failed, so the deaf node does no harm
topology:
  partitions: 12
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  detector:
    kind: heartbeat-timeout
    heartbeat: 500ms
    suspect: 2s
    failure: 5s
    watch: { kind: full-mesh, accusers: 2 }
phases: { chaos: 20s, quiet: 20s }
faults:
  - during: 5s..18s
    message-loss: { messages: [heartbeat], to: [n3] }
observe: { messages: false }
expect:
  always: [no-false-failure]
  tolerates: [no-premature-escalation]
