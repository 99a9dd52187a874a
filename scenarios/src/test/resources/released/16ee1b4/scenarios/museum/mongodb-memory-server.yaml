# Tests share a busy machine, and the primary stands still for up to some seconds now and then; in the end, it really
# dies. The period of heartbeats stands for all signs of life of a primary. The incident is told by './faultline
# museum show mongodb-memory-server'.
apiVersion: faultline/v2
name: mongodb-memory-server
about: half a second without the primary starts an election, which a busy machine causes again and again
topology: { partitions: 3, network: { latency: 100us..1ms } }
protocol:
  preset: mongodb
  leadership: { kind: election, heartbeat: 250ms, timeout: 500ms..575ms, resign: 500ms, first: n0 }
phases: { warmup: 2s, chaos: 2m, quiet: 30s }
faults:
  - every: 15s
    for: 800ms..6s
    within: 0s..100s
    pause: { nodes: { role: coordinator } }
  - at: 105s
    crash: { nodes: { role: coordinator } }
observe: { messages: false }
expect:
  never: [split-brain]
thresholds:
  elections: ["<=3"]
