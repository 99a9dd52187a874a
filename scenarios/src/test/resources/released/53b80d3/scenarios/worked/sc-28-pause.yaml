# P1's last heartbeat is sent at 1000 ms. The heartbeats due during the pause are all sent when it ends.
apiVersion: faultline/v2
name: sc-28-pause
about: a pause that exceeds the suspicion timeout but not the failure timeout causes only a temporary suspicion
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
