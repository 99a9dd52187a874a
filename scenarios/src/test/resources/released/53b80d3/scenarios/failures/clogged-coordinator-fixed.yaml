# failures/clogged-coordinator with a timeout that is longer than the clog.
apiVersion: faultline/v2
name: clogged-coordinator-fixed
about: the timeout outlasts a clogged switch port, so no shard is declared failed
topology:
  partitions: 12
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 10s }
phases: { chaos: 20s, quiet: 20s }
faults:
  - during: 5s..12s
    clogged-link: { messages: [heartbeat], to: [coordinator] }
observe: { messages: false }
expect:
  always: [no-false-failure]
  tolerates: [no-premature-escalation]
