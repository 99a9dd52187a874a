# The network splits into two halves. The quorum rule is meant to be a majority but rounds the wrong way: (12 + 1) / 2
# is 6 in integer arithmetic. The coordinator's half therefore recovers shards that are still up on the other side,
# possibly with clients. GEODE-9822 was such a bug: when the weights could be divided evenly, both sides had a quorum
# (apache/geode#7126).
apiVersion: faultline/v2
name: rounded-majority
about: the majority is rounded down to half, so one half of a split network takes over from the other
topology:
  partitions: 12
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
  quorum: legacy-half
  recovery: { lockTimeout: 5s, keepsPermit: true, stops: all }
phases: { chaos: 20s, quiet: 20s }
faults:
  - during: 3s..18s
    isolation: { nodes: { mode: percent, share: 50% } }
observe: { messages: false }
expect:
  tolerates: [quorum-in-truth, live-owners]
  never: ["quorum-misperception{acts}"]
  sometimes: [partition-failed]
