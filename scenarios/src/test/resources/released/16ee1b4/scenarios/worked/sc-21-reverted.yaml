apiVersion: faultline/v2
name: sc-21-reverted
about: a change that is undone before the cooldown is over is never sent out
topology: { partitions: 3 }
protocol:
  detector: { kind: views, round: 0ms }
  leadership: { kind: view-order, order: sorted-id, registry: { registers: nothing } }
phases: { chaos: 4s }
script:
  - at: 5ms
    register: { node: n0, units: [a] }
  - at: 100ms
    register: { node: n1, units: [b] }
  - at: 500ms
    register: { node: n1 }
expect:
  observed:
    - { count: 1, topology-broadcast: {} }
    - { at: 10ms, topology-broadcast: {} }
