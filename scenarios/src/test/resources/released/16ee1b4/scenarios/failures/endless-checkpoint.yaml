# A checkpoint takes 200 s to write, and the node never stays up for that long after it has read the last one.
apiVersion: faultline/v2
name: endless-checkpoint
about: checkpoints take longer than a node lives, so each crash loses everything since the first one
topology: { partitions: 3, network: { latency: 1ms..5ms }, inStep: true }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 1s, suspect: 3s, failure: 5s, check: 1s }
  recovery:
    strategy:
      kind: restore
      checkpoints:
        { interval: 1m, state: 20GB, changes: 1MB/s, fullEvery: 1, disk: 100MB/s, restart: 0ms }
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
