# Twelve partitions in three regions of one cloud lose two of them. The round-trip times are IBM Cloud's
# monthly averages for 27 July to 25 August 2024, as published in its VPC documentation; inside a region
# they are of the order of a millisecond.
apiVersion: faultline/v2
name: three-regions
about: a sharded system across continents loses two partitions, finds out, and recovers them under load
seed: 42
params: { heartbeat: 500ms, suspect: 2s, failure: 5s }
topology:
  partitions: 12
  regions: [dallas, frankfurt, tokyo]
  coordinator: dallas
  startJitter: 0ms..500ms
  network:
    roundTrips:
      dallas: { dallas: 1ms, frankfurt: 123ms, tokyo: 143ms }
      frankfurt: { frankfurt: 1ms, tokyo: 232ms }
      tokyo: { tokyo: 1ms }
    jitter: exponential(mean=2ms)
    loss: 0.1%
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: $heartbeat, suspect: $suspect, failure: $failure }
  barrier: { timeout: 5s, work: "lognormal(p50=400ms,p99=1200ms)" }
  recovery:
    maxConcurrent: 2
    phases:
      detecting: lognormal(p50=50ms,p99=200ms)
      redistributing: lognormal(p50=400ms,p99=2s)
      rebalancing: lognormal(p50=300ms,p99=1s)
      validating: 50ms
    stops: all
    starts: any
    keepsPermit: true
    lockTimeout: 5s
workload: { rate: 20/s, service: exponential(mean=5ms) }
phases: { warmup: 10s, chaos: 60s, quiet: 20s }
faults:
  - at: 10s
    crash: { partitions: [P5] }
  - at: 10400ms
    crash: { partitions: [P9] }
expect:
  never: [recovery-livelock, quorum-lost]
  sometimes: [partition-failed, recovery-completed, round-completed]
  eventually: [{ all-healthy: { within: 10s } }]
thresholds:
  suspicion.latency: ["p99<2600ms"]
  detection.latency: ["p99<5700ms"]
  recovery.latency: ["p99<10s"]
