apiVersion: faultline/v2
name: ring-crash
about: a ring detects a crash one message later than a coordinator does; of three crashed neighbours, the first is detected only after one of its watchers has recovered
topology: { partitions: 8, network: { latency: 40ms }, inStep: true }
protocol:
  detector:
    kind: heartbeat-timeout
    heartbeat: 500ms
    suspect: 2s
    failure: 5s
    check: 100ms
    watch: { kind: ring, neighbours: 2 }
  recovery: { stops: all, starts: any }
phases: { chaos: 40s }
faults:
  - at: 1200ms
    crash: { partitions: [P1] }
  - at: 20200ms
    crash: { partitions: [P4, P5, P6] }
expect:
  breaks: [live-owners, redistribution-at-rest] # shards in a lost zone are detected late, and are given entities meanwhile
  never: [quorum-lost]
  sometimes: [recovery-completed]
  observed:
    # P1's last heartbeat arrives at 1040 ms, the checks at 3100 and 6100 ms detect the silence, and reports take 40 ms.
    - { at: 3140ms, status-changed: { partition: P1, to: suspected, reason: heartbeat-miss } }
    - { at: 6140ms, status-changed: { partition: P1, to: failed, reason: heartbeat-miss } }
    # P6 is watched by P7 and P0, and P5 by P6 and P7.
    - { at: 25140ms, status-changed: { partition: P5, to: failed } }
    - { at: 25140ms, status-changed: { partition: P6, to: failed } }
    # P4's crash is still undetected, so the pause waits 5 s for it in vain; the recovery then takes 225 ms.
    - { at: 30140ms, pause-timed-out: {} }
    - { at: 30365ms, status-changed: { partition: P5, to: healthy, reason: recovered } }
    # P5 and P6 have reported their restart, and at 30445 ms are told to watch P4.
    - { at: 32540ms, status-changed: { partition: P4, to: suspected } }
    - { at: 35540ms, status-changed: { partition: P4, to: failed } }
    - { at: 35845ms, status-changed: { partition: P4, to: healthy, reason: recovered } }
    - { count: 12, status-changed: {} }
thresholds:
  suspicion.latency: ["min=1940ms", "max=12340ms", "count=4"]
  detection.latency: ["min=4940ms", "max=15340ms", "count=4"]
  false.suspicions: ["=0"]
