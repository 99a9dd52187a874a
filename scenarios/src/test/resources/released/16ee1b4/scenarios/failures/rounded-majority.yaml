# The network falls into two halves, and the rule for a quorum is meant to be a majority but rounds the wrong way:
# (12 + 1) / 2 is 6 in whole numbers. So the coordinator's half goes ahead and recovers partitions that are up on
# the other side, where their clients may be. GEODE-9822 was such a rule: where weights could be halved, both sides
# had a quorum (apache/geode#7126).
apiVersion: faultline/v2
name: rounded-majority
about: a majority that is rounded down is half, so one half of a split network takes over from the other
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
