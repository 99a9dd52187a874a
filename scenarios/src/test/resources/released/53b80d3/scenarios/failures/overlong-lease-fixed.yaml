# failures/overlong-lease, but the holder considers its lease expired before the store does.
apiVersion: faultline/v2
name: overlong-lease-fixed
about: an isolated leader steps down five seconds before its successor can start
topology:
  partitions: 5
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  leadership: { kind: lease, lasts: 30s, valid: 25s, renew: 10s, ask: 1s..2s, first: n0 }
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
