apiVersion: faultline/v2
name: sc-15-three-strikes
about: a peer that has cheated three times is excluded by all others, exactly once
topology: { partitions: 5, network: { latency: 0ms }, inStep: true }
protocol:
  peers: {}
phases: { chaos: 40s }
script:
  - { at: 0s, strike: { by: n0, against: n4 } }
  - { at: 10s, strike: { by: n0, against: n4 } }
  - { at: 20s, strike: { by: n0, against: n4 } }
  - { at: 30s, strike: { by: n0, against: n4 } }
expect:
  observed:
    - { count: 0, between: 0s..19s, peers-excluded: {} }
    - { count: 4, at: 20s, peers-excluded: { remedy: exclusion, left: 4, needed: 3 } }
    - { count: 4, peers-excluded: {} }
    - { count: 4, at: 25s, incident-solved: { remedy: exclusion } }
    - { count: 4, incident-found: { trouble: cheating } }
