# Both shards stand still for three seconds, and what clients ask for waits. When they go on, the backlog takes longer
# than the second for which clients wait, so everybody asks twice, which is more than the shards can do: they work for
# clients that are gone, for ever, and each answer is too late. Bronson et al. describe it (Metastable Failures in
# Distributed Systems, HotOS 2021).
apiVersion: faultline/v2
name: retry-storm
about: after a pause of 3 s, retries keep the system overloaded for good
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
