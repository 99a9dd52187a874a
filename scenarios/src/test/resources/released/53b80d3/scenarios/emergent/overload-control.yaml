# emergent/overload-cascade with spare capacity. Nodes are 17% busy instead of 85%, so the retries after the 3.3 s pause
# amount to half a second of work, which the failure detector tolerates.
apiVersion: faultline/v2
name: overload-control
about: a shard crashes in a cluster with spare capacity, and the failure does not spread
params: { service: 5ms }
topology:
  partitions: 6
  startJitter: 0ms..200ms
  network: { latency: 1ms..2ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 200ms, suspect: 1s, failure: 2s }
  recovery:
    transfer: { entitySize: 10KB, bandwidth: 10MB/s, ingest: 2ms }
    stops: all
    starts: any
    keepsPermit: true
    lockTimeout: 5s
workload:
  rate: 34/s
  service: exponential(mean=$service)
  onReject: { kind: retry, after: 100ms }
phases: { warmup: 5s, chaos: 5s, quiet: 15s }
faults:
  - at: 1s
    crash: { partitions: [P2] }
observe: { messages: false }
expect:
  never: [recovery-failed, quorum-lost, recovery-escalated]
  sometimes: [recovery-completed, partition-failed]
  eventually: [{ all-healthy: { within: auto } }]
  observed:
    - { count: 1, node-crashed: {} }
    - { count: 1, status-changed: { to: failed } }
    - { count: 1, attempt-finished: { succeeded: true } }
thresholds:
  false.suspicions: ["=0"]
  false.failures: ["=0"]
  pause.duration: ["min>3s"]
