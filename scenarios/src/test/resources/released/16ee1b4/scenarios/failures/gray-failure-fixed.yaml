# failures/gray-failure, but all watch all, and one witness is none.
apiVersion: faultline/v2
name: gray-failure-fixed
about: two other nodes have to miss a node before it fails, and they hear it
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
phases: { chaos: 30s, quiet: 20s }
faults:
  - during: 5s..28s
    message-loss: { messages: [heartbeat], from: [n3], to: [coordinator, n4] }
observe: { messages: false }
expect:
  always: [no-false-failure]
