# failures/stalled-leader as in etcd, where one loop stores entries and sends heartbeats:
# https://github.com/etcd-io/etcd/blob/main/server/etcdserver/raft.go
apiVersion: faultline/v2
name: stalled-leader-fixed
about: heartbeats wait for the disk, too, so a leader with a stalled disk is replaced after two seconds
topology:
  partitions: 5
  network: { latency: 1ms }
protocol:
  leadership:
    kind: election
    heartbeat: 100ms
    timeout: 1s..2s
    first: n0
    overlap: false
    flush: { takes: 2ms, blocking: true }
    entries: 20/s
phases: { chaos: 50s, quiet: 10s }
faults:
  - during: 10s..40s
    slow-disk: { nodes: [n0], factor: 1000000 }
observe: { messages: false }
thresholds:
  commit.gap: ["max<5s"]
