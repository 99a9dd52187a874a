# One millisecond more than in sc-28-jump-unnoticed. Checks run on timers, which a jump does not move. The heartbeats at
# 1500 ms clear the false suspicions.
apiVersion: faultline/v2
name: sc-28-jump
about: a detector's clock jumps 1 ms more than its timeout tolerates, and all shards are suspected until the next heartbeat
topology: { partitions: 3, inStep: true }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s, check: 100ms }
phases: { chaos: 8s }
faults:
  - at: 1250ms
    clock-skew: { nodes: [coordinator], by: +1601ms }
expect:
  sometimes: [suspicion-withdrawn]
  observed:
    - { count: 3, at: 1400ms, status-changed: { to: suspected, reason: heartbeat-miss } }
    - { count: 3, at: 1500ms, status-changed: { to: healthy, reason: false-alarm } }
    - { count: 6, status-changed: {} }
thresholds:
  false.suspicions: ["=3"]
