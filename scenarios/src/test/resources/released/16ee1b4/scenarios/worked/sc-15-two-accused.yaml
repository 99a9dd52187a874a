apiVersion: faultline/v2
name: sc-15-two-accused
about: two strikes against one peer and one against another exclude neither
topology: { partitions: 5, network: { latency: 0ms }, inStep: true }
protocol:
  peers: {}
phases: { chaos: 60s }
script:
  - { at: 0s, strike: { by: n0, against: n4 } }
  - { at: 10s, strike: { by: n0, against: n4 } }
  - { at: 20s, strike: { by: n4, against: n3 } }
expect:
  observed:
    - { count: 0, peers-excluded: {} }
    - { count: 12, peer-struck: {} }
