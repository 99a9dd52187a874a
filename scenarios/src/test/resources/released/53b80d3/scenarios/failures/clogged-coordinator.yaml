# Heartbeats to the coordinator queue up at a switch port for seven seconds and then arrive all at once (the idea of
# clogged links comes from FoundationDB's simulator). No node has failed and all other messages get through, but every
# shard exceeds the timeout.
apiVersion: faultline/v2
name: clogged-coordinator
about: a clogged switch port delays all heartbeats, and every healthy shard is declared failed
topology:
  partitions: 12
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
phases: { chaos: 20s, quiet: 20s }
faults:
  - during: 5s..12s
    clogged-link: { messages: [heartbeat], to: [coordinator] }
observe: { messages: false }
expect:
  always: [no-false-failure]
  tolerates: [no-premature-escalation]
