# Checks and heartbeats queue up during the pause and are then processed in order: first the check due at 1200 ms, which
# finds all shards silent since 1000 ms, then the heartbeats.
apiVersion: faultline/v2
name: sc-28-pause-of-the-detector
about: a detector resumes from a pause, finds all shards silent for too long, and then processes the queued heartbeats
topology: { partitions: 3, inStep: true }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s, check: 100ms }
phases: { chaos: 8s }
faults:
  - during: 1200ms..3001ms
    pause: { nodes: [coordinator] }
expect:
  sometimes: [suspicion-withdrawn]
  never: [partition-failed]
  observed:
    - { count: 3, at: 3001ms, status-changed: { to: suspected, reason: heartbeat-miss } }
    - { count: 3, at: 3100ms, status-changed: { to: healthy, reason: false-alarm } }
    - { count: 6, status-changed: {} }
thresholds:
  false.suspicions: ["=3"]
