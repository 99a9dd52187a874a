# The coordinator stops for eight seconds, as for a full garbage collection. When it goes on, its first check is
# older than the heartbeats that wait behind it, and finds everybody silent: it was away itself, and has all others
# failed, some of whom it leaves to an operator for want of a quorum. Lifeguard therefore has a member doubt itself
# first (Dadgar, Phillips and Currey, DSN-W 2018); here, the time-out may be longer than the pauses that are to be
# expected.
apiVersion: faultline/v2
name: coordinator-pause
about: after a garbage collection of the coordinator, all healthy shards are declared failed
topology:
  partitions: 12
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
  recovery: { stops: all }
phases: { chaos: 20s, quiet: 20s }
faults:
  - during: 5s..13s
    pause: { nodes: { role: coordinator } }
observe: { messages: false }
expect:
  always: [no-premature-escalation]
  tolerates: [no-false-failure]
