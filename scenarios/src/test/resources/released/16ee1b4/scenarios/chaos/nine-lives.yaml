# Each of nine nodes works for a hundred hours on average, and is down for one. How often a majority is down at once is no
# question for single runs: faultline estimate chaos/nine-lives
apiVersion: faultline/v2
name: nine-lives
about: nine machines crash independently for a month; a majority is hardly ever down at once
topology: { partitions: 9 }
phases: { chaos: 720h }
faults:
  - renewal: { between: exponential(mean=100h), repair: exponential(mean=1h) }
    crash: { nodes: [n0] }
  - renewal: { between: exponential(mean=100h), repair: exponential(mean=1h) }
    crash: { nodes: [n1] }
  - renewal: { between: exponential(mean=100h), repair: exponential(mean=1h) }
    crash: { nodes: [n2] }
  - renewal: { between: exponential(mean=100h), repair: exponential(mean=1h) }
    crash: { nodes: [n3] }
  - renewal: { between: exponential(mean=100h), repair: exponential(mean=1h) }
    crash: { nodes: [n4] }
  - renewal: { between: exponential(mean=100h), repair: exponential(mean=1h) }
    crash: { nodes: [n5] }
  - renewal: { between: exponential(mean=100h), repair: exponential(mean=1h) }
    crash: { nodes: [n6] }
  - renewal: { between: exponential(mean=100h), repair: exponential(mean=1h) }
    crash: { nodes: [n7] }
  - renewal: { between: exponential(mean=100h), repair: exponential(mean=1h) }
    crash: { nodes: [n8] }
expect:
  observed:
    - { count: 0, quorum-gone: {} }
