# etcd with --unsafe-no-fsync. The option avoids elections when fsync is occasionally slow, and is safe only as long as
# members do not lose power at the same time: https://github.com/etcd-io/etcd/pull/12751
apiVersion: faultline/v2
name: forgotten-votes
about: a power failure erases votes that were not yet on disk, and one term gets two leaders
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
