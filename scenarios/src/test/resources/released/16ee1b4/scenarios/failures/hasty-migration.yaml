# Partitions hand buckets over to each other. An owner lets go, sends the bucket, and takes it back if it hears nothing in
# time. If the answer is lost, the bucket has two owners. If the bucket itself is lost and the owner crashes before it
# could take it back, the bucket has none. In two-phase commit, an owner decides first and repeats its decision (Gray and
# Lamport, Consensus on transaction commit, ACM TODS 2006).
apiVersion: faultline/v2
name: hasty-migration
about: shards hand buckets over without waiting for an answer; some get two owners, others none
topology:
  partitions: 12
  network: { latency: 1ms..20ms }
  buckets: { count: 48, replicas: 0 }
protocol:
  migration: { policy: restore-on-timeout, every: 80ms..120ms }
phases: { chaos: 1500ms, quiet: 500ms }
faults:
  - during: 300ms..1200ms
    network-split: { groups: [[n0, n1, n2, n3]] }
  - during: 600ms..900ms
    crash: { nodes: [n0, n1, n2, n3] }
observe: { messages: false }
expect: { tolerates: [no-stale-serving, one-outcome-a-migration], promises: all }
