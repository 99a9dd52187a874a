# Before entities move, operations are paused and those in flight are waited for; but only so long, and then
# recovery goes ahead, with clients' operations under its feet. The tracker of operations in flight in Luciferase
# does this.
apiVersion: faultline/v2
name: pause-proceeds
about: a recovery moves data while clients still write them, since it waits too briefly for operations in flight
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
