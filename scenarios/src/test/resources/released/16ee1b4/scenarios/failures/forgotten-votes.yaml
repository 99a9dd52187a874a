# etcd with --unsafe-no-fsync, which spares elections where flushes are slow now and then, as long as members do not lose
# power at the same time: https://github.com/etcd-io/etcd/pull/12751
apiVersion: faultline/v2
name: forgotten-votes
about: members forget votes that were not on disk in a power cut, and one term gets two leaders
topology:
  partitions: 5
  network: { latency: 1ms }
protocol:
  leadership:
    kind: election
    heartbeat: 100ms
    timeout: 1s..2s
    flush: { takes: 2ms, every: 30s }
phases: { chaos: 60s, quiet: 10s }
faults:
  - every: 10s
    for: 2s
    crash: { nodes: { mode: all } }
observe: { messages: false }
expect:
  always: [one-leader-a-term]
