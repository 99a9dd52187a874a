apiVersion: faultline/v2
name: sc-26-avoided
about: a failure is predicted with 81 % probability, above the 80 % threshold, so the node moves to another machine
topology: { partitions: 3 }
protocol: { prediction: { lead: 200s, score: 81% } }
phases: { chaos: 1100s }
faults:
  - at: 1000s
    crash: { partitions: [P1] }
expect:
  observed:
    - { at: 840s, move-begun: { node: n1 } }
    - { at: 1000s, failure-avoided: { node: n1 } }
    - { count: 0, node-crashed: {} }
thresholds:
  prediction.accuracy: ["=100%"]
