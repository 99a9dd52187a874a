# museum/etcd-same-timeout with randomised election timeouts.
apiVersion: faultline/v2
name: etcd-same-timeout-fixed
about: each member has a random election timeout, and the first election produces a leader
topology: { partitions: 3, network: { latency: 1ms } }
protocol:
  leadership: { kind: election, heartbeat: 100ms, timeout: 1s..2s, resign: 1s }
phases: { chaos: 1m, quiet: 30s }
observe: { messages: false }
expect:
  never: [election-livelock]
