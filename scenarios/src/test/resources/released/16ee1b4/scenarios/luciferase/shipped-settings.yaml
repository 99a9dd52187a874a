# No test of Luciferase (github.com/Hellblazer/Luciferase), but what it ships, put together: suspicion after 3 s and
# failure 5 s later, barriers of 5 s that have to break twice, 30 s for the lock and as much for a recovery, and the
# relaxed limits of its alerts. The alert for slow detection is raised by these settings, whatever fails and however
# fast that is found; missed barriers have no say beside heartbeats. See ./faultline lint luciferase/shipped-settings
apiVersion: faultline/v2
name: shipped-settings
about: one partition crashes; it is found as fast as the time-outs allow, and that alone raises the alert for slow detection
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
