# failures/checkpoint-timeout with a timeout that allows for a slow disk.
apiVersion: faultline/v2
name: checkpoint-timeout-fixed
about: checkpoints take longer on a slow disk, but complete before the timeout
topology: { partitions: 4, network: { latency: 1ms..5ms } }
protocol:
  recovery:
    strategy:
      kind: restore
      checkpoints: { interval: 1m, duration: 10s, timeout: 50s, tolerated: 0, restart: 2s }
phases: { chaos: 10m }
faults:
  - at: 30s
    slow-disk: { nodes: [n1], factor: 3 }
observe: { messages: false }
expect:
  never: [no-progress]
