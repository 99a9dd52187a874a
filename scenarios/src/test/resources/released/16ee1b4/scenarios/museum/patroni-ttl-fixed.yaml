# museum/patroni-ttl, but the lock lasts for the thirty seconds that are its default.
apiVersion: faultline/v2
name: patroni-ttl-fixed
about: the lock of the leader lasts longer than its pauses, so there is no failover
topology: { partitions: 3, network: { latency: 500us..2ms } }
protocol:
  leadership: { kind: lease, lasts: 30s, valid: 20s, renew: 1s, ask: 1s, first: n0 }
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
