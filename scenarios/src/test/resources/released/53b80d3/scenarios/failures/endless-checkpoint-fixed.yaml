# failures/endless-checkpoint with incremental checkpoints.
apiVersion: faultline/v2
name: endless-checkpoint-fixed
about: incremental checkpoints complete before the next crash, so little work is lost
topology: { partitions: 3, network: { latency: 1ms..5ms }, inStep: true }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 1s, suspect: 3s, failure: 5s, check: 1s }
  recovery:
    strategy:
      kind: restore
      checkpoints:
        { interval: 1m, state: 20GB, changes: 1MB/s, fullEvery: 100, disk: 100MB/s, restart: 0ms }
    stops: all
    starts: any
phases: { chaos: 1600s, quiet: 300s }
faults:
  - at: 300s
    crash: { partitions: [P1] }
  - at: 700s
    crash: { partitions: [P1] }
  - at: 1100s
    crash: { partitions: [P1] }
  - at: 1500s
    crash: { partitions: [P1] }
observe: { messages: false }
expect:
  sometimes: [recovery-completed]
thresholds:
  state.lost: ["max<5m"]
