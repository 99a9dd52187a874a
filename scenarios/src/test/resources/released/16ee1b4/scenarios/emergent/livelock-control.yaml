# emergent/recovery-livelock with one knob turned: four heirs instead of one. Each bears a quarter of P2's entities and
# clients besides its own, sends its share back in a quarter of the time, and so nobody is silent for long.
apiVersion: faultline/v2
name: livelock-control
about: the data of a crashed shard are spread over all others, so none is overloaded
params: { spread: 4 }
topology:
  partitions: 5
  startJitter: 0ms..200ms
  network: { latency: 1ms..2ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 600ms, suspect: 2800ms, failure: 3300ms }
  recovery:
    spread: $spread
    transfer: { entitySize: 10KB, bandwidth: 2MB/s, ingest: 100us }
    stops: all
    starts: any
    keepsPermit: true
    lockTimeout: 5s
workload:
  rate: 20/s
  service: 18ms
  onReject: { kind: retry, after: 20ms }
phases: { warmup: 5s, chaos: 5s, quiet: 65s }
faults:
  - at: 1s
    crash: { partitions: [P2] }
observe: { messages: false }
expect:
  never: [recovery-failed, recovery-escalated, quorum-lost, recovery-livelock]
  sometimes: [recovery-completed, partition-failed]
  eventually: [{ all-healthy: { within: auto } }]
  observed:
    - { count: 1, node-crashed: {} }
    - { count: 1, status-changed: { to: failed } }
    - { count: 1, attempt-finished: { succeeded: true } }
thresholds:
  false.suspicions: ["=0"]
  false.failures: ["=0"]
