apiVersion: faultline/v2
name: sc-27-together
about: two of three replicas share a zone, so losing that zone loses the quorum
topology: { partitions: 6, zones: 3, network: { latency: 1ms } }
protocol: { replication: { keys: 1 } }
phases: { chaos: 4s }
faults:
  - { at: 1s, crash: { nodes: { zones: [z0] } } }
script:
  - { at: 2s, write-key: { key: 0 } }
thresholds:
  writes.failed: ["=1"]
