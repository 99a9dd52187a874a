apiVersion: faultline/v2
name: slow-disk
topology: { partitions: 3, nodes: 3, network: { latency: 300us..1ms } }
protocol:
  preset: etcd
  leadership:
    entries: 10/s
    flush: { takes: 'empirical(../../../../docs/examples/timeouts/slow-disk.txt)', blocking: true }
phases: { warmup: 10s, chaos: 30s, quiet: 10s }
observe: { messages: false }
tune: { goals: ['needless.failovers<=1/day'], vary: [election-timeout] }
