apiVersion: faultline/v2
name: inconclusive
topology: { partitions: 5 }
phases: { chaos: 2s }
faults: [{ at: 1s, crash: { nodes: [n1] } }]
expect: { sometimes: [quorum-lost] }
