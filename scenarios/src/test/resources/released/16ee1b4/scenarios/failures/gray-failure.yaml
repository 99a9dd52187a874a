# Two links lose heartbeats, in one direction, and nothing else: n3 works, and everybody but the coordinator and n4
# can tell. This is a gray failure, where observers differ in what they see (Huang et al., Gray Failure, HotOS
# 2017). After each recovery the silence begins anew.
apiVersion: faultline/v2
name: gray-failure
about: only the coordinator does not hear one healthy node, which is failed and recovered again and again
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
    watch: coordinator
  recovery: { stops: all }
phases: { chaos: 30s, quiet: 20s }
faults:
  - during: 5s..28s
    message-loss: { messages: [heartbeat], from: [n3], to: [coordinator, n4] }
observe: { messages: false }
expect:
  always: [no-false-failure]
