# museum/openshift-azure with OpenShift's etcd timings for Azure.
apiVersion: faultline/v2
name: openshift-azure-fixed
about: election timeouts are longer than the network delays, so etcd keeps its leader
topology: { partitions: 3, network: { latency: 12ms..30ms } }
protocol:
  leadership: { kind: election, heartbeat: 500ms, timeout: 2500ms..5s, loyalty: 1s, resign: 2500ms, first: n0 }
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
