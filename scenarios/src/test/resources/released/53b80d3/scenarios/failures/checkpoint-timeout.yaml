# On the slow disk a checkpoint takes 30 s. Each one times out, and each timeout restarts the job.
apiVersion: faultline/v2
name: checkpoint-timeout
about: a slow disk makes every checkpoint time out, so a job repeats the same minute forever
topology: { partitions: 4, network: { latency: 1ms..5ms } }
protocol:
  recovery:
    strategy:
      kind: restore
      checkpoints: { interval: 1m, duration: 10s, timeout: 20s, tolerated: 0, restart: 2s }
phases: { chaos: 10m }
faults:
  - at: 30s
    slow-disk: { nodes: [n1], factor: 3 }
observe: { messages: false }
expect:
  never: [no-progress]
