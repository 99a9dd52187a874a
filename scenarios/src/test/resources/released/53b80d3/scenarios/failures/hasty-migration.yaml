# Shards hand buckets over to each other. The owner releases a bucket, sends it, and takes it back if no response
# arrives in time. If the response is lost, the bucket has two owners. If the bucket is lost and the owner crashes
# before taking it back, it has none. With two-phase commit, the owner decides first and resends its decision (Gray and
# Lamport, Consensus on transaction commit, ACM TODS 2006).
apiVersion: faultline/v2
name: hasty-migration
about: shards hand over buckets without waiting for a response; some buckets get two owners, others none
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
