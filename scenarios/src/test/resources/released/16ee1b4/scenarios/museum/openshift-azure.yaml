# What the leader sends is held up for two seconds now and then; in the end, it really dies. etcd asked for no
# pre-vote then. The incident is told by './faultline museum show openshift-azure'.
apiVersion: faultline/v2
name: openshift-azure
about: messages are held up for two seconds now and then, and etcd elects another leader each time
topology: { partitions: 3, network: { latency: 12ms..30ms } }
protocol:
  leadership: { kind: election, heartbeat: 100ms, timeout: 1s..2s, loyalty: 1s, resign: 1s, first: n0 }
phases: { warmup: 2s, chaos: 3m, quiet: 30s }
faults:
  - every: 20s
    for: 2s
    clogged-link: { from: { role: coordinator } }
  - at: 170s
    crash: { nodes: { role: coordinator } }
observe: { messages: false }
expect:
  never: [split-brain]
thresholds:
  elections: ["<=4"]
