# A clock that gains 1 ms a second, on the node of the detector: it counts 4000 ms at 3996.004 ms. P1 was last heard
# from at 1000 ms, by that clock at 1001 ms; the first check beyond 3001 ms is that which it counts as 3100 ms.
apiVersion: faultline/v2
name: sc-28-drift
about: a detector whose clock gains a millisecond a second suspects and fails a crashed partition a few milliseconds early
topology: { partitions: 3, inStep: true }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s, check: 100ms }
  recovery: { stops: all, starts: any }
phases: { chaos: 8s }
faults:
  - at: 0s
    clock-drift: { nodes: [coordinator], ppm: 1000 }
  - at: 1200ms
    crash: { partitions: [P1] }
expect:
  sometimes: [recovery-completed]
  observed:
    - { count: 1, at: 3096903097ns, status-changed: { partition: P1, to: suspected } }
    - { count: 1, at: 6093906094ns, status-changed: { partition: P1, to: failed } }
thresholds:
  false.suspicions: ["=0"]
