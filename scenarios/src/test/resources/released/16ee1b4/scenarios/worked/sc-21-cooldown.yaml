apiVersion: faultline/v2
name: sc-21-cooldown
about: what runs where changes four times within a cooldown and a half, and is sent out three times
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
  - at: 900ms
    register: { node: n2, units: [c] }
  - at: 1400ms
    register: { node: n2, units: [c, d] }
expect:
  observed:
    - { count: 3, topology-broadcast: {} }
    - { at: 10ms, topology-broadcast: { node: n0, number: 1, units: 1 } }
    - { at: 1010ms, topology-broadcast: { node: n0, number: 2, units: 3 } }
    - { at: 2010ms, topology-broadcast: { node: n0, number: 3, units: 4 } }
