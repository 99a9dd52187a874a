# The leader occasionally pauses for several seconds, and its lock expires after three.
# For the incident, see './faultline museum show patroni-ttl'.
apiVersion: faultline/v2
name: patroni-ttl
about: the leader lock expires after three seconds, so every short pause causes a failover
topology: { partitions: 3, network: { latency: 500us..2ms }, inStep: true }
protocol:
  leadership: { kind: lease, lasts: 3s, valid: 2s, renew: 1s, ask: 1s, first: n0 }
phases: { warmup: 5s, chaos: 5m, quiet: 1m }
faults:
  - every: 1m
    for: 4s..8s
    pause: { nodes: { role: coordinator } }
observe: { messages: false }
expect:
  never: [split-brain]
thresholds:
  leader.changes: ["=0"]
