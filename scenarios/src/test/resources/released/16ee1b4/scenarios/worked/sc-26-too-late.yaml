apiVersion: faultline/v2
name: sc-26-too-late
about: a failure is foreseen thirty-nine seconds before it comes, which is after the last look
topology: { partitions: 3 }
protocol: { prediction: { lead: 39s } }
phases: { chaos: 1100s }
faults:
  - at: 1000s
    crash: { partitions: [P1] }
expect:
  observed:
    - { count: 0, move-begun: {} }
    - { at: 1000s, failure-missed: { node: n1 } }
