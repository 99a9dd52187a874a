# Each of nine nodes runs for 100 hours on average and is then down for one hour. A majority is down at once too rarely
# to observe in single runs, so estimate the probability:
#   faultline estimate chaos/nine-lives
apiVersion: faultline/v2
name: nine-lives
about: nine nodes crash independently for a month; a majority is rarely down at once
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
