apiVersion: faultline/v2
name: sc-26-just-in-time
about: a failure is predicted forty seconds ahead, just before the last poll
topology: { partitions: 3 }
protocol: { prediction: { lead: 40s } }
phases: { chaos: 1100s }
faults:
  - at: 1000s
    crash: { partitions: [P1] }
expect:
  observed:
    - { at: 960s, move-begun: { node: n1 } }
    - { at: 1000s, failure-avoided: { node: n1 } }
