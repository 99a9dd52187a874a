# failures/starved-recovery with a queue in which recoveries wait until their turn.
apiVersion: faultline/v2
name: starved-recovery-fixed
about: waiting recoveries keep their place in the queue, and the crashed shard is recovered
topology:
  partitions: 16
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 3s }
  recovery:
    maxConcurrent: 1
    lockTimeout: 10m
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
