# Three new members start together with the same election timeout. Each votes for itself, and all retry together.
# For the incident, see './faultline museum show etcd-same-timeout'.
apiVersion: faultline/v2
name: etcd-same-timeout
about: new members have the same election timeout, so every election ends in a split vote
topology: { partitions: 3, network: { latency: 1ms } }
protocol:
  leadership: { kind: election, heartbeat: 100ms, timeout: 1s, resign: 1s }
phases: { chaos: 1m, quiet: 30s }
observe: { messages: false }
expect:
  never: [election-livelock]
