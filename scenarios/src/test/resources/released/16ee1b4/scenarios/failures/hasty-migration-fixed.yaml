# failures/hasty-migration in two-phase commit with presumed abort.
apiVersion: faultline/v2
name: hasty-migration-fixed
about: shards hand buckets over in two-phase commit, and each keeps one owner
topology:
  partitions: 12
  network: { latency: 1ms..20ms }
  buckets: { count: 48, replicas: 0 }
protocol:
  migration: { policy: presumed-abort, every: 80ms..120ms }
phases: { chaos: 1500ms, quiet: 500ms }
faults:
  - during: 300ms..1200ms
    network-split: { groups: [[n0, n1, n2, n3]] }
  - during: 600ms..900ms
    crash: { nodes: [n0, n1, n2, n3] }
observe: { messages: false }
expect: { tolerates: [no-stale-serving, one-outcome-a-migration], promises: all }
