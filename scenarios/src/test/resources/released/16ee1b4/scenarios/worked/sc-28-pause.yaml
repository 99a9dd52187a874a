# The last heartbeat of P1 leaves at 1000 ms; those of the pause leave at its end, all at once.
apiVersion: faultline/v2
name: sc-28-pause
about: a pause that outlasts suspicion but not the time until failure is a suspicion that is withdrawn, and nothing else
topology: { partitions: 3, inStep: true }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s, check: 100ms }
phases: { chaos: 8s }
faults:
  - during: 1200ms..3700ms
    pause: { nodes: [n1] }
expect:
  sometimes: [suspicion-withdrawn]
  never: [partition-failed]
  observed:
    - { at: 1200ms, node-paused: { node: n1 } }
    - { at: 3100ms, status-changed: { partition: P1, to: suspected, reason: heartbeat-miss } }
    - { at: 3700ms, node-resumed: { node: n1 } }
    - { at: 3700ms, status-changed: { partition: P1, to: healthy, reason: false-alarm } }
    - { count: 2, status-changed: {} }
