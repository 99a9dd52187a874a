apiVersion: faultline/v2
name: sc-17-point-in-time
about: an operator wants the state as it was at a time, and gets the newest checkpoint that is not younger
topology: { partitions: 3, network: { latency: 0ms }, inStep: true }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 1s, suspect: 3s, failure: 5s, check: 1s }
  recovery:
    strategy:
      kind: restore
      checkpoints: { interval: 5m, restart: 0ms, target: 1000s }
    stops: all
    starts: any
phases: { chaos: 1400s }
faults:
  - at: 1300s
    crash: { partitions: [P1] }
expect:
  sometimes: [recovery-completed]
  observed:
    - { count: 1, state-restored: { partition: P1, number: 4, lost: 400s } }
thresholds:
  state.lost: ["max=400s", "count=1"]
