# The leader is slow for three to four seconds now and then; in the end, it really dies. The incident is told by
# './faultline museum show tikv-elections'.
apiVersion: faultline/v2
name: tikv-elections
about: a leader is slow for some seconds, and is replaced at once each time
topology: { partitions: 3, network: { latency: 500us..2ms } }
protocol:
  leadership: { kind: election, heartbeat: 300ms, timeout: 1500ms..3s, resign: 1500ms, first: n0 }
phases: { warmup: 2s, chaos: 3m, quiet: 30s }
faults:
  - every: 20s
    for: 3s..4s
    within: 0s..160s
    pause: { nodes: { role: coordinator } }
  - at: 165s
    crash: { nodes: { role: coordinator } }
observe: { messages: false }
expect:
  never: [split-brain]
thresholds:
  elections: ["<=3"]
