# The leader is the member that holds a lease from a lock store. When it is cut off, it keeps leading until it considers
# the lease expired. That is ten seconds later than the store, which has already granted the lease to another member.
# For ten seconds there are two leaders, and the first keeps serving its clients. A holder must stop before the store
# grants the lease again (Gray and Cheriton, Leases: an efficient fault-tolerant mechanism for distributed file cache
# consistency, SOSP 1989).
apiVersion: faultline/v2
name: overlong-lease
about: an isolated leader keeps leading for ten seconds after its successor has started
topology:
  partitions: 5
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  leadership: { kind: lease, lasts: 30s, valid: 40s, renew: 10s, ask: 1s..2s, first: n0 }
workload: { rate: 5/s, service: 2ms }
phases: { chaos: 60s, quiet: 60s }
faults:
  - at: 12s
    isolation: { nodes: [n0] }
observe: { messages: false }
expect:
  never: [split-brain]
  order:
    - - leader-stepped-down: { node: n0, cause: lease-over }
      - leader-elected: { term: 2 }
