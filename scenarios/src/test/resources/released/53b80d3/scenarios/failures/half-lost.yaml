# Six of twelve shards lose power permanently. A strict majority of twelve is seven, so the remaining six cannot start a
# recovery. As the etcd FAQ notes, an even number of members tolerates no more failures than the odd number below it:
# the twelfth node adds cost but no protection.
apiVersion: faultline/v2
name: half-lost
about: six of twelve shards crash; the other six are not a majority, so nothing is recovered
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
