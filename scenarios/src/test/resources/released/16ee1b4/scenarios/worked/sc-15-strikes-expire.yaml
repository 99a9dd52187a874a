apiVersion: faultline/v2
name: sc-15-strikes-expire
about: with a retention of five minutes, three strikes in seven minutes are not enough
topology: { partitions: 5, network: { latency: 0ms }, inStep: true }
protocol:
  peers: { retention: 5m }
phases: { chaos: 450s }
script:
  - { at: 0s, strike: { by: n0, against: n4 } }
  - { at: 200s, strike: { by: n0, against: n4 } }
  - { at: 400s, strike: { by: n0, against: n4 } }
expect:
  observed:
    - { count: 8, peer-struck: { strikes: 2 } }
    - { count: 0, peers-excluded: {} }
