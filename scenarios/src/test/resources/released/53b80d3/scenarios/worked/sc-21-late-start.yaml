apiVersion: faultline/v2
name: sc-21-late-start
about: if the run starts in a cooldown, the first broadcast waits for it to end, and there is one broadcast fewer
topology: { partitions: 3 }
protocol:
  detector: { kind: views, round: 0ms }
  leadership: { kind: view-order, order: sorted-id, registry: { registers: nothing, first: after-cooldown } }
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
    - { count: 2, topology-broadcast: {} }
    - { at: 1s, topology-broadcast: { units: 3 } }
    - { at: 2s, topology-broadcast: { units: 4 } }
