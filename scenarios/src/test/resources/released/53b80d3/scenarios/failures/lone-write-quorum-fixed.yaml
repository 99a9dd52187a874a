# failures/lone-write-quorum with quorum reads.
apiVersion: faultline/v2
name: lone-write-quorum-fixed
about: reads wait for two of three replicas and return the latest write
topology:
  partitions: 5
  network: { latency: 1ms..20ms }
protocol:
  replication: { keys: 20, write: quorum, read: quorum, writes: 20/s, reads: 50/s }
phases: { chaos: 20s, quiet: 5s }
faults:
  - during: 2s..12s
    isolation: { nodes: [n2] }
observe: { messages: false }
expect:
  always: [no-stale-read]
