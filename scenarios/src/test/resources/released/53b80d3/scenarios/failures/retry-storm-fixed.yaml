# failures/retry-storm with a queue that drains within the client timeout.
apiVersion: faultline/v2
name: retry-storm-fixed
about: a short queue rejects excess requests immediately, so retries do not keep the system overloaded
topology: { partitions: 2, network: { latency: 1ms } }
workload:
  rate: 80/s
  service: 10ms
  workers: { count: 1, queue: 50 }
  clients: { timeout: 1s, retries: 1 }
phases: { warmup: 10s, chaos: 5s, quiet: 25s }
faults:
  - during: 1s..4s
    pause: { nodes: [n0, n1] }
observe: { messages: false }
expect:
  never: [metastable]
