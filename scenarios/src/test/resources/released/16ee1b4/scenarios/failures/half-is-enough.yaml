# Each peer compares how many others are missing with half of all, rounded down. Of four peers two may be missing, so both
# halves of a split network go on without the other (the rule of
# partition_recovery.rs in github.com/happybigmtn/bitchat-rust).
apiVersion: faultline/v2
name: half-is-enough
about: both halves of a split network go on as the majority, since half of the peers are enough
topology: { partitions: 4, network: { latency: 1ms..5ms }, inStep: true }
protocol:
  peers: {}
phases: { chaos: 60s, quiet: 30s }
faults:
  - during: 12s..50s
    network-split: { groups: [[n0, n1], [n2, n3]] }
observe: { messages: false }
expect: { promises: all }
