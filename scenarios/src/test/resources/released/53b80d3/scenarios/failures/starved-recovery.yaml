# Heartbeats from n1, n4 and n8 are lost, so their shards are repeatedly declared failed and recovered. P13 crashes
# once. One recovery runs at a time; a recovery that has waited half a second leaves the queue and rejoins when the next
# shard returns. Recoveries rejoin together and give up together, always in rank order, so three are always ahead of
# P13. Knuth showed that the first mutual exclusion algorithm allowed starvation (Additional Comments on a Problem in
# Concurrent Programming Control, CACM 9(5), 1966). First come, first served, as in Lamport's algorithm (A New Solution
# of Dijkstra's Concurrent Programming Problem, CACM 17(8), 1974), gives every recovery its turn.
apiVersion: faultline/v2
name: starved-recovery
about: three healthy nodes with lost heartbeats hold the only recovery slot, and a crashed shard is never recovered
topology:
  partitions: 16
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 3s }
  recovery:
    maxConcurrent: 1
    lockTimeout: 500ms
    attempts: 1
    pauseTimeout: 500ms
    phases: { redistributing: 2s, rebalancing: 2s }
    stops: all
    starts: any
phases: { chaos: 40s, quiet: 100s }
faults:
  - at: 3s
    message-loss: { messages: [heartbeat], from: [n1, n4, n8] }
  - at: 30s
    crash: { partitions: [P13] }
observe: { messages: false }
expect:
  tolerates: [no-false-failure, redistribution-at-rest]
  never: [starvation]
  sometimes: [recovery-completed]
