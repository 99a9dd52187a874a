apiVersion: faultline/v2
name: sc-19-unfenced
about: a primary that was only paused serves again, beside the standby that has taken over
topology: { partitions: 3, network: { latency: 0ms }, buckets: { count: 3 }, inStep: true }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 5s, suspect: 9s, failure: 14s, check: 5s }
  recovery: { strategy: { kind: failover, fencing: none }, stops: all }
phases: { chaos: 150s }
faults:
  - during: 102s..118s
    pause: { nodes: [n0] }
expect:
  breaks: [no-stale-serving]
  observed:
    - { at: 120s, bucket-taken: { bucket: 0, partition: P1 } }
thresholds:
  stale.time: ["max=30s", "count=1"]
