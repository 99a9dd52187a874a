apiVersion: faultline/v2
name: sc-17-corrupt
about: a corrupt checkpoint invalidates all checkpoints that are based on it
topology: { partitions: 3, network: { latency: 0ms }, inStep: true }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 1s, suspect: 3s, failure: 5s, check: 1s }
  recovery:
    strategy:
      kind: restore
      checkpoints: { interval: 5m, state: 1000MB, changes: 1MB/s, fullEvery: 4, disk: 100MB/s, restart: 0ms }
    stops: all
    starts: any
phases: { chaos: 1100s }
faults:
  - during: 601s..602s
    disk-corruption: { nodes: [n1] }
  - at: 1000s
    crash: { partitions: [P1] }
expect:
  sometimes: [recovery-completed]
  observed:
    - { count: 1, state-restored: { partition: P1, number: 2, lost: 700s, after: 18s, bytes: 1300000000 } }
thresholds:
  state.lost: ["max=700s", "count=1"]
  restore.time: ["max=18s"]
