# Everybody was last heard from at 1000 ms. At the check at 1400 that seems to be exactly 2000 ms ago, which is
# not beyond them.
apiVersion: faultline/v2
name: sc-28-jump-unnoticed
about: a detector's clock jumps by as much as its time-out just allows, without suspicion
topology: { partitions: 3, inStep: true }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s, check: 100ms }
phases: { chaos: 8s }
faults:
  - at: 1250ms
    clock-skew: { nodes: [coordinator], by: +1600ms }
expect:
  never: [partition-suspected]
  observed:
    - { count: 0, status-changed: {} }
    - { at: 1300ms, fault-took-effect: {} }
thresholds:
  false.suspicions: ["=0"]
