# The yardstick of how fast seeds are searched: ten virtual minutes of heartbeats and barriers, and one crash of a node
# that chance chooses, at a time that chance chooses.
#     ./faultline search chaos/random-crash --seeds 1..4000 --jobs 1
apiVersion: faultline/v2
name: random-crash
about: one of twelve shards crashes at a random time, and comes back
topology:
  partitions: 12
  network: { latency: 1ms, jitter: exponential(mean=1ms) }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
  barrier: { timeout: 5s, work: 500ms..1s }
  recovery: { stops: all, starts: any, keepsPermit: true, lockTimeout: 5s }
phases: { chaos: 9m, quiet: 1m }
faults:
  - at: 10s
    jitter: 0s..8m
    crash: { nodes: { mode: one } }
observe: { messages: false }
expect:
  never: [quorum-lost, recovery-livelock]
  sometimes: [recovery-completed]
  eventually: [{ all-healthy: { within: auto } }]
