# failures/pause-proceeds, but operations in flight are waited for up to ten seconds.
apiVersion: faultline/v2
name: pause-proceeds-fixed
about: a recovery moves data only when the last operation is done
topology:
  partitions: 12
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
  recovery: { pauseTimeout: 10s, stops: all, starts: any }
workload: { rate: 4/s, service: exponential(mean=150ms) }
phases: { chaos: 20s, quiet: 20s }
faults:
  - during: 3s..15s
    crash: { partitions: [P3, P7] }
observe: { messages: false }
expect:
  always: [redistribution-at-rest]
  sometimes: [recovery-completed]
