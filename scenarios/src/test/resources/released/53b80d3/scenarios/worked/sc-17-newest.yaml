apiVersion: faultline/v2
name: sc-17-newest
about: a crashed shard loses the work since its last checkpoint
topology: { partitions: 3, network: { latency: 0ms }, inStep: true }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 1s, suspect: 3s, failure: 5s, check: 1s }
  recovery:
    strategy:
      kind: restore
      checkpoints: { interval: 5m, restart: 0ms }
    stops: all
    starts: any
phases: { chaos: 800s }
faults:
  - at: 750s
    crash: { partitions: [P1] }
expect:
  sometimes: [recovery-completed]
  observed:
    - { count: 1, state-restored: { partition: P1, number: 3, lost: 150s } }
thresholds:
  state.lost: ["max=150s", "count=1"]
