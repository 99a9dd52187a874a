apiVersion: faultline/v1
name: keys-07
topology: { partitions: 5, network: { latency: 1ms } }
protocol:
  leadership:
    kind: election
    heartbeat: 100ms
    timeout: 1s..2s
    first: n0
    overlap: false
    flush: { takes: 2ms, blocking: true, every: 30s }
    entries: 20/s
    loyalty: 1s
    resign: 5s
    preVote: true
phases: { chaos: 50s, quiet: 10s }
faults: [{ during: 10s..40s, slow-disk: { nodes: [n0], factor: 1000000 } }]
observe: { messages: false }
thresholds: { commit.gap: [max<5s] }
