# Only if the replicas that answer a read and those that confirm a write are more than there are, at least one of the
# former has the last write: R + W > N (Bailis et al., Probabilistically Bounded Staleness for Practical Partial Quorums,
# VLDB 2012).
apiVersion: faultline/v2
name: lone-write-quorum
about: writes reach two of three replicas, but reads ask one, and return old data
topology:
  partitions: 5
  network: { latency: 1ms..20ms }
protocol:
  replication: { keys: 20, write: quorum, read: one, writes: 20/s, reads: 50/s }
phases: { chaos: 20s, quiet: 5s }
faults:
  - during: 2s..12s
    isolation: { nodes: [n2] }
observe: { messages: false }
expect:
  always: [no-stale-read]
