# The jump of sc-28-jump, on the node of a partition. Nobody there compares two readings, and to others a
# heartbeat counts when it arrives; a step moves no timer. The second fault is there because a step that nobody
# reads changes nothing, and a run in which nothing goes wrong has proved nothing.
apiVersion: faultline/v2
name: sc-28-jump-of-a-sender
about: the clock of a sender of heartbeats jumps as far as that of the detector in sc-28-jump, without effect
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
