# The coordinator's clock is set forward by eight seconds, as when a virtual machine is resumed and its time
# corrected. To whoever measures silence by that clock, everybody has been silent for eight seconds: all are failed
# in one instant, there is no quorum left to recover any of them, and the coordinator believes so for good.
apiVersion: faultline/v2
name: clock-jump
about: the clock of the failure detector is set forward, and all healthy shards are declared failed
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
