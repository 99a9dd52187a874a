apiVersion: faultline/v2
name: sc-17-skipped
about: writing a checkpoint takes longer than the interval, so every other one is skipped and more work is lost
topology: { partitions: 3, network: { latency: 0ms }, inStep: true }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 1s, suspect: 3s, failure: 5s, check: 1s }
  recovery:
    strategy:
      kind: restore
      checkpoints: { interval: 5m, duration: 450s, restart: 0ms }
    stops: all
    starts: any
phases: { chaos: 1100s }
faults:
  - at: 1050s
    crash: { partitions: [P1] }
expect:
  sometimes: [recovery-completed]
  observed:
    - { at: 300s, checkpoint-skipped: { partition: P1, writing: 1 } }
    - { at: 900s, checkpoint-skipped: { partition: P1, writing: 2 } }
    - { count: 1, state-restored: { partition: P1, number: 1, lost: 1050s } }
thresholds:
  state.lost: ["max=1050s", "count=1"]
