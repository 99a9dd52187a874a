# museum/dynamodb-2015 with a longer timeout on the storage servers.
apiVersion: faultline/v2
name: dynamodb-2015-fixed
about: storage servers wait five seconds, so the metadata service responds to all before they retry
topology: { partitions: 2, network: { latency: 1ms } }
workload:
  rate: 40/s
  service: 20ms
  workers: { count: 1 }
  clients: { timeout: 5s, retries: 2 }
phases: { warmup: 10s, chaos: 5s, quiet: 25s }
faults:
  - during: 1s..4s
    network-split: { groups: [[n0, n1], [coordinator]] }
observe: { messages: false }
expect:
  never: [metastable]
