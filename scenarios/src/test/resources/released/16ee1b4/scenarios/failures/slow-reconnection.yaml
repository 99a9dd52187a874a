# n3 is cut off for 17 seconds and declared failed. Its recovery asks whether it is there, which is lost, and sent
# again after 200 ms, 400 ms, and so on, as TCP does (RFC 6298, rule 5.5: back off the timer). When the network is
# back, the next time is 12 seconds away. No time-out has anything to say about that: the sum of all of them was over
# long before.
apiVersion: faultline/v2
name: slow-reconnection
about: after a network split recovery waits for messages that are sent again too late
topology:
  partitions: 12
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms, retransmit: 200ms }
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
