# The member leads that has the lease of a lock store. It is cut off, and stops when its lease is over, as it believes.
# But it takes the lease to be valid for ten seconds longer than the store does, which has given it to another member by
# then. For ten seconds there are two leaders, and the first one goes on to serve its clients. A holder has to stop before
# the store gives the lease away (Gray and Cheriton, Leases: an efficient fault-tolerant mechanism for distributed file
# cache consistency, SOSP 1989).
apiVersion: faultline/v2
name: overlong-lease
about: a leader that is cut off goes on to lead for ten seconds beside its successor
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
