# A primary is cut off together with one other node and some clients. The other side promotes a replica, while the old
# primary keeps accepting writes.
# For the incident, see './faultline museum show redis-jepsen'.
apiVersion: faultline/v2
name: redis-jepsen
about: a primary is cut off with some clients, a replica takes over, and both accept writes
topology: { partitions: 5, buckets: { count: 5, replicas: 2, lag: 100ms }, network: { latency: 1ms..5ms }, inStep: true }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 1s, suspect: 5s, failure: 5s }
  quorum: ungated
  recovery: { strategy: { kind: failover, promote: 2s, awaitsReturn: true }, stops: all }
workload: { rate: 10/s, service: 1ms, from: [n0, n4] }
phases: { chaos: 40s, quiet: 20s }
faults:
  - during: 10s..35s
    network-split: { groups: [[n0, n1], [n2, n3, n4, coordinator]] }
observe: { messages: false }
expect:
  tolerates: [no-false-failure, no-write-lost, no-stale-serving, live-owners]
  never: [split-brain]
