# All shards were last heard at 1000 ms. At the check at 1400 ms, that appears to be exactly 2000 ms ago, which does not
# exceed the timeout.
apiVersion: faultline/v2
name: sc-28-jump-unnoticed
about: a detector's clock jumps by the largest amount that its timeout tolerates, and no shard is suspected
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
