apiVersion: faultline/v2
name: sc-15-strikes-stay
about: without a retention, strikes count for ever
topology: { partitions: 5, network: { latency: 0ms }, inStep: true }
protocol:
  peers: {}
phases: { chaos: 450s }
script:
  - { at: 0s, strike: { by: n0, against: n4 } }
  - { at: 200s, strike: { by: n0, against: n4 } }
  - { at: 400s, strike: { by: n0, against: n4 } }
expect:
  observed:
    - { count: 4, at: 400s, peers-excluded: { remedy: exclusion } }
