# Three new members start together and wait equally long. Each votes for itself, and all try again together. The
# incident is told by './faultline museum show etcd-same-timeout'.
apiVersion: faultline/v2
name: etcd-same-timeout
about: new members wait equally long, so their votes are split in each election, and there is no leader
topology: { partitions: 3, network: { latency: 1ms } }
protocol:
  leadership: { kind: election, heartbeat: 100ms, timeout: 1s, resign: 1s }
phases: { chaos: 1m, quiet: 30s }
observe: { messages: false }
expect:
  never: [election-livelock]
