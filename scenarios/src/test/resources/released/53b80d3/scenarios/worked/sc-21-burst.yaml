apiVersion: faultline/v2
name: sc-21-burst
about: ten simultaneous registrations cause one broadcast
topology: { partitions: 10 }
protocol:
  detector: { kind: views, round: 0ms }
  leadership: { kind: view-order, order: sorted-id, registry: { registers: nothing } }
phases: { chaos: 4s }
script:
  - at: 5ms
    register: { node: n0, units: [u0] }
  - at: 5ms
    register: { node: n1, units: [u1] }
  - at: 5ms
    register: { node: n2, units: [u2] }
  - at: 5ms
    register: { node: n3, units: [u3] }
  - at: 5ms
    register: { node: n4, units: [u4] }
  - at: 5ms
    register: { node: n5, units: [u5] }
  - at: 5ms
    register: { node: n6, units: [u6] }
  - at: 5ms
    register: { node: n7, units: [u7] }
  - at: 5ms
    register: { node: n8, units: [u8] }
  - at: 5ms
    register: { node: n9, units: [u9] }
expect:
  observed:
    - { count: 1, topology-broadcast: {} }
    - { at: 10ms, topology-broadcast: { units: 10 } }
