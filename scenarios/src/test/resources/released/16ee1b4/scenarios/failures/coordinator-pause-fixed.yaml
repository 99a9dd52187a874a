# failures/coordinator-pause with a time-out that is longer than the pause.
apiVersion: faultline/v2
name: coordinator-pause-fixed
about: the time-out is longer than the garbage collection, so no shard is declared failed
topology:
  partitions: 12
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 10s }
phases: { chaos: 20s, quiet: 20s }
faults:
  - during: 5s..13s
    pause: { nodes: { role: coordinator } }
observe: { messages: false }
expect:
  always: [no-premature-escalation]
  tolerates: [no-false-failure]
