# Clients go on when one of three replicas has confirmed a write, and read from the first one that answers. Messages
# to one of them are late for a while. The incident is told by './faultline museum show cassandra-one'.
apiVersion: faultline/v2
name: cassandra-one
about: a write is confirmed by one replica, and the next read asks another one, which does not have it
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
