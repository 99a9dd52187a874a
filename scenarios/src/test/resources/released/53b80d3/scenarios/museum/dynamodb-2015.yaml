# The shards are the metadata service, and the clients are the storage servers. They cannot reach the service for three
# seconds and then all send requests at once. Responses take longer than the timeout, so the servers retry, which slows
# the service further.
# For the incident, see './faultline museum show dynamodb-2015'.
apiVersion: faultline/v2
name: dynamodb-2015
about: membership requests time out, and the retries keep the metadata service overloaded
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
