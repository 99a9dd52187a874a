apiVersion: faultline/v2
name: nobody-looks
about: a shard crashes in a system without a failure detector, and is never recovered
topology: { partitions: 5 }
protocol:
  recovery: { starts: crashed }
phases: { chaos: 30s, quiet: 30s }
faults:
  - at: 5s
    crash: { partitions: [P3] }
expect:
  never: [abandoned]
