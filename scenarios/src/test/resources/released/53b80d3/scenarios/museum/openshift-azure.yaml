# The leader's messages are occasionally delayed by two seconds. At the end, it really crashes. etcd did not use
# pre-vote at the time.
# For the incident, see './faultline museum show openshift-azure'.
apiVersion: faultline/v2
name: openshift-azure
about: messages are occasionally delayed by two seconds, and etcd elects a new leader each time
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
