# failures/clock-jump with timeouts that are longer than the jump.
apiVersion: faultline/v2
name: clock-jump-fixed
about: the timeout is longer than the clock jump, so no shard is suspected
topology:
  partitions: 12
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 10s, failure: 15s }
phases: { chaos: 40s, quiet: 90s }
faults:
  - during: 10s..39s
    clock-skew: { nodes: [coordinator], by: +8s }
observe: { messages: false }
expect:
  tolerates: [no-false-failure, no-premature-escalation]
  never: ["quorum-misperception{refuses}"]
