# Five nodes crash together, and their partitions are given up in the same instant. Two recoveries may run at once;
# where those that come together thwart each other, all fail, wait equally long and meet again, until each has used
# up its attempts: a thundering herd, which random waits were invented against (Metcalfe and Boggs, Ethernet, CACM
# 19(7), 1976).
apiVersion: faultline/v2
name: thundering-recovery
about: five recoveries collide, retry after equal waits and collide again, until all give up
topology:
  partitions: 12
  network: { latency: 2ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
  recovery:
    contention: collide
    attempts: 6
    backoff: { base: 1s, factor: 1, jitter: none }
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
