# Six of twelve partitions lose power for good. A strict majority of twelve is seven, so the six that are left may
# not begin a recovery, and nobody else will. An even number of members survives no more failures than the odd
# number below it, as the FAQ of etcd says: the twelfth machine was paid for and protects from nothing.
apiVersion: faultline/v2
name: half-lost
about: six of twelve shards crash; six are no majority, so nothing is recovered
topology:
  partitions: 12
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
  recovery: { stops: all, starts: any }
phases: { chaos: 10s, quiet: 50s }
faults:
  - at: 3s
    crash: { nodes: { mode: fixed, count: 6 } }
observe: { messages: false }
expect:
  never: ["quorum-loss{permanent}"]
  sometimes: [partition-failed]
