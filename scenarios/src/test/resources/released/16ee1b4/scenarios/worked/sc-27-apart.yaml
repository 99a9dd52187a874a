apiVersion: faultline/v2
name: sc-27-apart
about: each replica is in a zone of its own, and two are left without any of them
topology: { partitions: 6, zones: 3, network: { latency: 1ms } }
protocol: { replication: { keys: 1, apart: zone } }
phases: { chaos: 4s }
faults:
  - { at: 1s, crash: { nodes: { zones: [z0] } } }
script:
  - { at: 2s, write-key: { key: 0 } }
thresholds:
  writes.failed: ["=0"]
