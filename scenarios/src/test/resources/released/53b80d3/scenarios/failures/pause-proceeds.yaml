# Before moving entities, recovery pauses operations and waits for those in flight. When the wait times out, recovery
# proceeds although client operations are still running. Luciferase's in-flight operation tracker behaves this way.
apiVersion: faultline/v2
name: pause-proceeds
about: a recovery moves data while clients are still writing it, because the wait for in-flight operations is too short
topology:
  partitions: 12
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
  recovery: { pauseTimeout: 50ms, stops: all, starts: any }
workload: { rate: 4/s, service: exponential(mean=150ms) }
phases: { chaos: 20s, quiet: 20s }
faults:
  - during: 3s..15s
    crash: { partitions: [P3, P7] }
observe: { messages: false }
expect:
  always: [redistribution-at-rest]
  sometimes: [recovery-completed]
