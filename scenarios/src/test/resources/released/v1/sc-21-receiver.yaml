apiVersion: faultline/v1
name: sc-21-receiver
about: broadcasts are lost, come twice, or are late; who receives them notices each
topology: { partitions: 3 }
protocol:
  detector: { kind: views, round: 0ms }
  leadership: { kind: view-order, order: sorted-id, registry: { registers: nothing } }
phases: { chaos: 9s }
faults:
  - during: 1s..1500ms
    message-loss: { messages: [topology-update], to: [n2] }
  - during: 3s..3500ms
    message-duplication: { messages: [topology-update], to: [n1] }
  - during: 5s..5500ms
    message-delay: { messages: [topology-update], to: [n1], extra: 1001ms }
script:
  - at: 5ms
    register: { node: n0, units: [a] }
  - at: 1100ms
    register: { node: n0, units: [b] }
  - at: 2200ms
    register: { node: n0, units: [c] }
  - at: 3300ms
    register: { node: n0, units: [d] }
  - at: 5300ms
    register: { node: n0, units: [e] }
expect:
  observed:
    - { count: 3, topology-flawed: {} }
    - { at: 2200ms, topology-flawed: { node: n2, from: n0, number: 3, flaw: gap } }
    - { at: 3300ms, topology-flawed: { node: n1, number: 4, flaw: repeated } }
    - { at: 6301ms, topology-flawed: { node: n1, number: 5, flaw: late } }
