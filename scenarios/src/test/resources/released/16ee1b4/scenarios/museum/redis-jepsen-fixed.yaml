# museum/redis-jepsen, but a node that does not hear from a majority takes no requests.
apiVersion: faultline/v2
name: redis-jepsen-fixed
about: a primary without a majority stops before another one takes over
topology: { partitions: 5, buckets: { count: 5, replicas: 2, lag: 100ms }, network: { latency: 1ms..5ms }, inStep: true }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 1s, suspect: 5s, failure: 5s }
  quorum: ungated
  members: { noQuorum: { reaction: refuse-all, silence: 3s } }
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
