# The clock jump of sc-28-jump, but on a shard's node. Nothing on that node compares two clock readings, receivers time
# a heartbeat by its arrival, and a jump does not move timers. The second fault is needed because an unobserved jump
# changes nothing, and a run in which no fault takes effect proves nothing.
apiVersion: faultline/v2
name: sc-28-jump-of-a-sender
about: a heartbeat sender's clock jumps as far as the detector's clock in sc-28-jump, with no effect
topology: { partitions: 3, inStep: true }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s, check: 100ms }
phases: { chaos: 8s }
faults:
  - at: 1250ms
    clock-skew: { nodes: [n1], by: +1601ms }
  - during: 1700ms..2200ms
    message-loss: { messages: [heartbeat], from: [n2] }
expect:
  never: [partition-suspected]
  observed:
    - { count: 0, status-changed: {} }
    - { count: 1, fault-took-effect: {} }
    - { at: 2s, fault-took-effect: { fault: 1 } }
thresholds:
  false.suspicions: ["=0"]
