apiVersion: faultline/v2
name: sc-24-chain
about: fifteen shards form a dependency chain, and only ten levels of it rejoin
topology: { partitions: 15 }
protocol:
  suspicion: { policy: counting }
  dependencies:
    of:
      P1: [P0]
      P2: [P1]
      P3: [P2]
      P4: [P3]
      P5: [P4]
      P6: [P5]
      P7: [P6]
      P8: [P7]
      P9: [P8]
      P10: [P9]
      P11: [P10]
      P12: [P11]
      P13: [P12]
      P14: [P13]
  recovery: { stops: all }
phases: { chaos: 5s }
script:
  - at: 0s
    report: { partitions: [P0], times: 2 }
expect:
  sometimes: [recovery-completed]
  observed:
    - { at: 225ms, rejoin-asked: { root: P0, partition: P9, level: 9 } }
    - { count: 0, rejoin-asked: { partition: P10 } }
thresholds:
  rejoins: ["=10"]
