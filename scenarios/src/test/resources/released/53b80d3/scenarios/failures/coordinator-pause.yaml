# The coordinator pauses for eight seconds, as in a full garbage collection. When it resumes, its overdue check runs
# before the queued heartbeats are processed and finds every shard silent. It declares all shards failed and, lacking a
# quorum, escalates some to an operator. For this reason, a Lifeguard member doubts its own health first (Dadgar,
# Phillips and Currey, DSN-W 2018). The fix here is a timeout that is longer than the expected pauses.
apiVersion: faultline/v2
name: coordinator-pause
about: the coordinator pauses for garbage collection and then declares all healthy shards failed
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
