# failures/thundering-recovery with random waits between attempts.
apiVersion: faultline/v2
name: thundering-recovery-fixed
about: random waits keep five recoveries from colliding again
topology:
  partitions: 12
  network: { latency: 2ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
  recovery:
    contention: collide
    attempts: 6
    backoff: { base: 1s, factor: 1, jitter: full }
    stops: all
    starts: any
phases: { chaos: 10s, quiet: 30s }
faults:
  - at: 3s
    crash: { partitions: [P1, P3, P5, P7, P9] }
observe: { messages: false }
expect:
  never: [recovery-escalated]
  sometimes: [partition-failed]
