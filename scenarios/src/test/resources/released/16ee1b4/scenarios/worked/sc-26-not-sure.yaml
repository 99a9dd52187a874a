apiVersion: faultline/v2
name: sc-26-not-sure
about: a machine is likely to fail, but 80 % are not more than 80 %, and its node stays
topology: { partitions: 3 }
protocol: { prediction: { lead: 200s, score: 80% } }
phases: { chaos: 1100s }
faults:
  - at: 1000s
    crash: { partitions: [P1] }
expect:
  observed:
    - { count: 0, move-begun: {} }
    - { at: 1000s, node-crashed: { node: n1 } }
thresholds:
  prediction.accuracy: ["=0%"]
