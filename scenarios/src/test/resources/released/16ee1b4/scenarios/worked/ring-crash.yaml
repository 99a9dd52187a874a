apiVersion: faultline/v2
name: ring-crash
about: in a ring a crash is found one message later than by the coordinator, and the first of three neighbours that crash only when one of its watchers has recovered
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
  breaks: [live-owners, redistribution-at-rest] # those inside a lost zone are found late, and were thought to be healthy heirs
  never: [quorum-lost]
  sometimes: [recovery-completed]
  observed:
    # The last heartbeat of P1 arrives at 1040, checks say so at 3100 and 6100, and testimonies take 40 ms.
    - { at: 3140ms, status-changed: { partition: P1, to: suspected, reason: heartbeat-miss } }
    - { at: 6140ms, status-changed: { partition: P1, to: failed, reason: heartbeat-miss } }
    # P6 is watched by P7 and P0, and P5 by P6 and P7.
    - { at: 25140ms, status-changed: { partition: P5, to: failed } }
    - { at: 25140ms, status-changed: { partition: P6, to: failed } }
    # Nobody knows that P4 is down, so the pause waits for it, 5 s in vain; then 225 ms for the recovery.
    - { at: 30140ms, pause-timed-out: {} }
    - { at: 30365ms, status-changed: { partition: P5, to: healthy, reason: recovered } }
    # P5 and P6 have said that they started again, and are told at 30445 to listen to P4.
    - { at: 32540ms, status-changed: { partition: P4, to: suspected } }
    - { at: 35540ms, status-changed: { partition: P4, to: failed } }
    - { at: 35845ms, status-changed: { partition: P4, to: healthy, reason: recovered } }
    - { count: 12, status-changed: {} }
thresholds:
  suspicion.latency: ["min=1940ms", "max=12340ms", "count=4"]
  detection.latency: ["min=4940ms", "max=15340ms", "count=4"]
  false.suspicions: ["=0"]
