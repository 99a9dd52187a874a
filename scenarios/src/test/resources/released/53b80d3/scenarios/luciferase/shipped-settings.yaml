# The default settings of Luciferase (github.com/Hellblazer/Luciferase) combined; this is not one of its tests.
# Suspicion comes after 3 s and failure 5 s later, a 5 s barrier must time out twice, the lock and a recovery have 30 s
# each, and alerts use the relaxed limits. These settings raise the slow-detection alert for every failure, however
# promptly it is detected. Heartbeats always detect a failure before missed barriers do. See
#   ./faultline lint luciferase/shipped-settings
apiVersion: faultline/v2
name: shipped-settings
about: one shard crashes and is detected as fast as the timeouts allow, which still raises the slow-detection alert
topology: { partitions: 5, inStep: true }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 3s, failure: 8s, check: 100ms }
  barrier: { timeout: 5s, work: 100ms }
  suspicion: { policy: confirming, strikes: 2, confirm: 5s }
  recovery: { maxConcurrent: 3, lockTimeout: 30s, timeout: 30s, stops: all, starts: any }
  monitor: { limits: { failed: 1, suspected: 5, detection: 2s, recovery: 30s, success: 50% } }
phases: { chaos: 20s }
faults:
  - at: 2100ms
    crash: { partitions: [P1] }
expect:
  sometimes: [recovery-completed]
  observed:
    - { count: 1, alert-raised: { rule: detection-latency } }
thresholds:
  detection.latency: ["max<=8s"]
  alerts.raised: ["=1"]
