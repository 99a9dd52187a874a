# museum/etcd-same-timeout, but each member waits for another time.
apiVersion: faultline/v2
name: etcd-same-timeout-fixed
about: each member waits for a random time, and the first election has a leader
topology: { partitions: 3, network: { latency: 1ms } }
protocol:
  leadership: { kind: election, heartbeat: 100ms, timeout: 1s..2s, resign: 1s }
phases: { chaos: 1m, quiet: 30s }
observe: { messages: false }
expect:
  never: [election-livelock]
