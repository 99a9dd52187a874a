# failures/half-is-enough, but more than half of the peers must remain.
apiVersion: faultline/v2
name: half-is-enough-fixed
about: more than half of the peers are required, so neither half of a split network continues alone
topology: { partitions: 4, network: { latency: 1ms..5ms }, inStep: true }
protocol:
  peers: { strictMajority: true }
phases: { chaos: 60s, quiet: 30s }
faults:
  - during: 12s..50s
    network-split: { groups: [[n0, n1], [n2, n3]] }
observe: { messages: false }
expect: { promises: all }
