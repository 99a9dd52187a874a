# hashicorp/raft, on which Consul, Nomad and Vault are built, sends heartbeats independently of disk writes. When a
# leader's disk hung, heartbeats continued and no other member took over: https://github.com/hashicorp/raft/issues/503
apiVersion: faultline/v2
name: stalled-leader
about: a leader's disk stalls but its heartbeats continue, so it is not replaced and nothing is committed
topology:
  partitions: 5
  network: { latency: 1ms }
protocol:
  leadership:
    kind: election
    heartbeat: 100ms
    timeout: 1s..2s
    first: n0
    overlap: false
    flush: { takes: 2ms, blocking: false }
    entries: 20/s
phases: { chaos: 50s, quiet: 10s }
faults:
  - during: 10s..40s
    slow-disk: { nodes: [n0], factor: 1000000 }
observe: { messages: false }
thresholds:
  commit.gap: ["max<5s"]
