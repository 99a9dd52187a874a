# The coordinator's clock jumps forward by eight seconds, as when a virtual machine is resumed and its time is
# corrected. By that clock, every shard has been silent for eight seconds. All are declared failed at once, no quorum is
# left to recover them, and the coordinator's view stays wrong permanently.
apiVersion: faultline/v2
name: clock-jump
about: the failure detector's clock jumps forward, and all healthy shards are declared failed
topology:
  partitions: 12
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
  recovery: { stops: all }
phases: { chaos: 40s, quiet: 90s }
faults:
  - during: 10s..39s
    clock-skew: { nodes: [coordinator], by: +8s }
observe: { messages: false }
expect:
  tolerates: [no-false-failure, no-premature-escalation]
  never: ["quorum-misperception{refuses}"]
