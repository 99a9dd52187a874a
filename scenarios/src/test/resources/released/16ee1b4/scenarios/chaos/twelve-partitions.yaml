# A place to start a search from: nothing is planned, the seed draws what goes wrong. Whatever of this a plan can bring
# about is found by ./faultline search chaos/twelve-partitions --seeds 1..1000
apiVersion: faultline/v2
name: twelve-partitions
about: random crashes, network splits and delays; with some seeds, failed shards are never recovered
seed: 564
topology:
  partitions: 12
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
  recovery:
    maxConcurrent: 3
    phases: { detecting: 500ms, redistributing: 1s, rebalancing: 1s, validating: 500ms }
    keepsPermit: true
    stops: all
    starts: any
    lockTimeout: 5s
phases: { warmup: 2s, chaos: 30s, quiet: 30s }
swarm: { kinds: [crash, network-split, message-delay], faults: 8 }
budget: { maxDead: 4 }
observe: { messages: false }
expect:
  never: [quorum-lost, recovery-livelock, recovery-escalated, recovery-failed, pause-timed-out]
  eventually: [{ all-healthy: { within: 25s } }]
  promises: all
