# Both shards pause for three seconds while requests queue up. Afterwards, the backlog takes longer than the one-second
# client timeout, so every request is sent twice, which exceeds the shards' capacity. From then on they work for clients
# that have given up, and every response is too late. Bronson et al. describe this (Metastable Failures in Distributed
# Systems, HotOS 2021).
apiVersion: faultline/v2
name: retry-storm
about: after a 3 s pause, retries keep the system overloaded permanently
topology: { partitions: 2, network: { latency: 1ms } }
workload:
  rate: 80/s
  service: 10ms
  workers: { count: 1 }
  clients: { timeout: 1s, retries: 1 }
phases: { warmup: 10s, chaos: 5s, quiet: 25s }
faults:
  - during: 1s..4s
    pause: { nodes: [n0, n1] }
observe: { messages: false }
expect:
  never: [metastable]
