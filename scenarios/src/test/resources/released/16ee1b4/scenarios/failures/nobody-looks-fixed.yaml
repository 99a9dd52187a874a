apiVersion: faultline/v2
name: nobody-looks-fixed
about: the same crash with a failure detector; the shard is recovered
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
