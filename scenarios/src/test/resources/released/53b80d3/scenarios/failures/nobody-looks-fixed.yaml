apiVersion: faultline/v2
name: nobody-looks-fixed
about: a shard crashes in a system with a failure detector and is recovered
topology: { partitions: 5 }
protocol:
  detector: heartbeat-timeout
  recovery: { starts: crashed }
phases: { chaos: 30s, quiet: 30s }
faults:
  - at: 5s
    crash: { partitions: [P3] }
expect:
  never: [abandoned]
