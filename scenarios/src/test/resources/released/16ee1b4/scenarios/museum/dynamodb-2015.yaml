# The partitions are the metadata service, its clients the storage servers. For three seconds they cannot reach it, and
# all ask at once when they can. An answer takes longer than they wait, so they ask again, and it takes longer still.
# The incident is told by './faultline museum show dynamodb-2015'.
apiVersion: faultline/v2
name: dynamodb-2015
about: membership requests time out and are repeated, and the retries keep the metadata service overloaded
topology: { partitions: 2, network: { latency: 1ms } }
workload:
  rate: 40/s
  service: 20ms
  workers: { count: 1 }
  clients: { timeout: 1s, retries: 2 }
phases: { warmup: 10s, chaos: 5s, quiet: 25s }
faults:
  - during: 1s..4s
    network-split: { groups: [[n0, n1], [coordinator]] }
observe: { messages: false }
expect:
  never: [metastable]
