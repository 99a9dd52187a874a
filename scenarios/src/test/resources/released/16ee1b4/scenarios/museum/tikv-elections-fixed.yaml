# museum/tikv-elections, with the times that TiKV has since then.
apiVersion: faultline/v2
name: tikv-elections-fixed
about: members wait for a slow leader for at least five seconds, so it is not replaced
topology: { partitions: 3, network: { latency: 500us..2ms } }
protocol:
  leadership: { kind: election, heartbeat: 1s, timeout: 5s..10s, resign: 5s, first: n0 }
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
