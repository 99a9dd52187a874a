# museum/cloudflare-etcd with the settings that etcd has by default since 3.5.
apiVersion: faultline/v2
name: cloudflare-etcd-fixed
about: members vote for no other while they hear a leader, so one broken link does not replace it
topology: { partitions: 3, network: { latency: 500us..2ms } }
protocol:
  preset: etcd
  leadership: { kind: election, first: n2 }
phases: { chaos: 10s, quiet: 60s }
faults:
  - at: 5s
    partial-split: { one: [n0], other: [n2] }
observe: { messages: false }
expect:
  never: [election-livelock, split-brain]
