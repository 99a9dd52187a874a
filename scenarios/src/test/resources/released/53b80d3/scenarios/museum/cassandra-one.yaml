# A write completes when one of three replicas has confirmed it, and a read returns the first response. Messages to one
# replica are delayed for a while.
# For the incident, see './faultline museum show cassandra-one'.
apiVersion: faultline/v2
name: cassandra-one
about: one replica confirms a write, and the next read goes to a replica that does not have it yet
topology: { partitions: 3, network: { latency: "exponential(mean=10ms)" } }
protocol:
  replication: { factor: 3, keys: 5, write: one, read: one, writes: 20/s, reads: 100/s }
phases: { chaos: 10s, quiet: 5s }
faults:
  - during: 2s..8s
    message-delay: { extra: 0ms..200ms, to: [n2] }
observe: { messages: false }
expect:
  always: [no-stale-read]
