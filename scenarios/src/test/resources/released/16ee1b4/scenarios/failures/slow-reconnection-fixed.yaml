# failures/slow-reconnection with waits between retransmissions that end at 1.28 s instead of 12.8 s.
apiVersion: faultline/v2
name: slow-reconnection-fixed
about: lost messages are sent again sooner, so recovery goes on a second after a network split
topology:
  partitions: 12
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms, retransmit: 20ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 4s }
  recovery:
    attempts: 2
    pauseTimeout: 500ms
    transfer: {}
    stops: all
phases: { chaos: 60s, quiet: 40s }
faults:
  - during: 3s..20s
    isolation: { nodes: [n3] }
observe: { messages: false }
expect:
  never: [slow]
  sometimes: [recovery-completed]
