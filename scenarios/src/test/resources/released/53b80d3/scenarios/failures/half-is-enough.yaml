# Each peer compares the number of missing peers with half of the total, rounded down. Two of four peers may be missing,
# so both halves of a split network continue independently (the rule in partition_recovery.rs of
# github.com/happybigmtn/bitchat-rust).
apiVersion: faultline/v2
name: half-is-enough
about: both halves of a split network continue as the majority, because half of the peers are enough
topology: { partitions: 4, network: { latency: 1ms..5ms }, inStep: true }
protocol:
  peers: {}
phases: { chaos: 60s, quiet: 30s }
faults:
  - during: 12s..50s
    network-split: { groups: [[n0, n1], [n2, n3]] }
observe: { messages: false }
expect: { promises: all }
