apiVersion: faultline/v2
name: sc-34-equal-waits
about: members that wait equally long for a leader split their votes for ever, and none of them is elected
topology: { partitions: 5, network: { latency: 1ms } }
protocol:
  leadership: { kind: election, heartbeat: 5s, timeout: 10s, first: n0 }
phases: { chaos: 100s }
faults:
  - at: 32s
    crash: { nodes: [n0] }
expect:
  sometimes: [election-livelock]
  observed:
    - { count: 1, leader-elected: {} }
    - { at: 40001ms, vote-asked: { node: n1, term: 2 } }
    - { at: 50001ms, election-failed: { node: n1, term: 2, votes: 1, needed: 3 } }
    - { at: 50001ms, vote-asked: { node: n4, term: 3 } }
    - { at: 90001ms, election-failed: { node: n1, term: 6, votes: 1, needed: 3 } }
