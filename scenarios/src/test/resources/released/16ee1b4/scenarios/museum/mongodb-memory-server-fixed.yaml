# museum/mongodb-memory-server, with the time-out that is the default of MongoDB.
apiVersion: faultline/v2
name: mongodb-memory-server-fixed
about: ten seconds without the primary start an election, so a busy machine causes none
topology: { partitions: 3, network: { latency: 100us..1ms } }
protocol:
  preset: mongodb
  leadership: { kind: election, heartbeat: 250ms, timeout: 10s..11500ms, first: n0 }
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
