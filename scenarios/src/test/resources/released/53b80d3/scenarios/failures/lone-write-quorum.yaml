# A read is guaranteed to see the latest write only if the read and write quorums overlap: R + W > N (Bailis et al.,
# Probabilistically Bounded Staleness for Practical Partial Quorums, VLDB 2012).
apiVersion: faultline/v2
name: lone-write-quorum
about: writes reach two of three replicas, but reads query only one and return stale data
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
