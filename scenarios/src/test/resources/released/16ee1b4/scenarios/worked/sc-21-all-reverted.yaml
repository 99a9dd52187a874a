apiVersion: faultline/v2
name: sc-21-all-reverted
about: all that was sent out is undone, which is a change like any other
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
  - at: 500ms
    register: { node: n0 }
expect:
  observed:
    - { count: 2, topology-broadcast: {} }
    - { at: 10ms, topology-broadcast: { units: 1 } }
    - { at: 1010ms, topology-broadcast: { units: 0 } }
