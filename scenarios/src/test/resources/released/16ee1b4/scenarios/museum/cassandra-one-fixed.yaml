# museum/cassandra-one, but writes and reads wait for two of three replicas.
apiVersion: faultline/v2
name: cassandra-one-fixed
about: two of three replicas confirm each write and answer each read, so no read is stale
topology: { partitions: 3, network: { latency: "exponential(mean=10ms)" } }
protocol:
  replication: { factor: 3, keys: 5, write: quorum, read: quorum, writes: 20/s, reads: 100/s }
phases: { chaos: 10s, quiet: 5s }
faults:
  - during: 2s..8s
    message-delay: { extra: 0ms..200ms, to: [n2] }
observe: { messages: false }
expect:
  always: [no-stale-read]
