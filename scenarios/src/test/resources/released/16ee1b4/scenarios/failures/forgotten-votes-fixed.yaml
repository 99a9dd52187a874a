# failures/forgotten-votes with members that wait for their disks.
apiVersion: faultline/v2
name: forgotten-votes-fixed
about: votes are on disk before they are sent, so a power cut leaves one leader in each term
topology:
  partitions: 5
  network: { latency: 1ms }
protocol:
  leadership:
    kind: election
    heartbeat: 100ms
    timeout: 1s..2s
    flush: 2ms
phases: { chaos: 60s, quiet: 10s }
faults:
  - every: 10s
    for: 2s
    crash: { nodes: { mode: all } }
observe: { messages: false }
expect:
  always: [one-leader-a-term]
