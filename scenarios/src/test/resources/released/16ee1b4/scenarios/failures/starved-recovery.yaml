# Nobody hears n1, n4 and n8, so they are failed and recovered again and again. P13 crashes once. One recovery runs at
# a time, and whoever has waited for half a second goes away and comes back with the next partition that returns. They
# all come back together and give up together, in order of rank, which is the order in which they come back the next
# time: three are always ahead of P13. Knuth found that the first algorithm for mutual exclusion let one be overtaken
# for ever (Additional Comments on a Problem in Concurrent Programming Control, CACM 9(5), 1966); served in the order
# in which they came, as Lamport has it since (A New Solution of Dijkstra's Concurrent Programming Problem, CACM 17(8),
# 1974), all have their turn.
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
