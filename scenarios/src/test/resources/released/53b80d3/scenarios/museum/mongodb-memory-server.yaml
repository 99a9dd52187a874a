# Tests share a busy machine, and the primary occasionally pauses for up to several seconds. At the end, it really
# crashes. The heartbeat interval represents all signs of life from the primary.
# For the incident, see './faultline museum show mongodb-memory-server'.
apiVersion: faultline/v2
name: mongodb-memory-server
about: the election timeout is half a second, so a busy machine causes repeated elections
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
