apiVersion: faultline/v1
name: sc-17-incremental
about: three of four checkpoints hold what has changed only, and are read one after another
topology: { partitions: 3, network: { latency: 0ms } }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 1s, suspect: 3s, failure: 5s, check: 1s }
  recovery:
    strategy:
      kind: restore
      checkpoints: { interval: 5m, state: 1000MB, changes: 1MB/s, fullEvery: 4, disk: 100MB/s, restart: 0ms }
phases: { chaos: 1100s }
faults:
  - at: 1000s
    crash: { partitions: [P1] }
expect:
  sometimes: [recovery-completed]
  observed:
    - { at: 10s, checkpoint-written: { partition: P1, number: 1, took: 10s } }
    - { at: 303s, checkpoint-written: { partition: P1, number: 2, took: 3s } }
    - { at: 903s, checkpoint-written: { partition: P1, number: 4, took: 3s } }
    - { count: 1, state-restored: { partition: P1, number: 4, lost: 100s, after: 24s, bytes: 1900000000 } }
thresholds:
  state.lost: ["max=100s", "count=1"]
  checkpoint.duration: ["max=10s"]
  restore.time: ["max=24s"]
