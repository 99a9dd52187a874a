apiVersion: faultline/v2
name: sc-17-worst-case
about: a crash at the instant a checkpoint would become durable loses the interval plus the write time
topology: { partitions: 3, network: { latency: 0ms }, inStep: true }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 1s, suspect: 3s, failure: 5s, check: 1s }
  recovery:
    strategy:
      kind: restore
      checkpoints: { interval: 5m, duration: 100s, restart: 0ms }
    stops: all
    starts: any
phases: { chaos: 800s }
faults:
  - at: 700s
    crash: { partitions: [P1] }
expect:
  sometimes: [recovery-completed]
  observed:
    - { at: 700s, checkpoint-aborted: { partition: P1, number: 3, cause: crashed } }
    - { count: 1, state-restored: { partition: P1, number: 2, lost: 400s } }
thresholds:
  state.lost: ["max=400s", "count=1"]
  checkpoints.aborted: ["=1"]
