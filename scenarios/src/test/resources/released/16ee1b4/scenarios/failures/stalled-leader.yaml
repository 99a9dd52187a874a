# hashicorp/raft, on which Consul, Nomad and Vault are built, sends heartbeats beside what it stores. When the disk of a
# leader hung, heartbeats went on, and nobody else took over: https://github.com/hashicorp/raft/issues/503
apiVersion: faultline/v2
name: stalled-leader
about: the disk of a leader stalls, but not its heartbeats, so it is not replaced, and nothing is committed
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
