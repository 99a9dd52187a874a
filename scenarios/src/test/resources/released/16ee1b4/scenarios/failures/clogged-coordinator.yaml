# Heartbeats to the coordinator pile up for seven seconds in one queue of a switch port and then come all at once;
# clogged links are an invention of FoundationDB's simulator. Nobody has failed, all other messages pass, and
# everybody has been silent for longer than was thought possible.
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
