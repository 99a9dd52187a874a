apiVersion: faultline/v2
name: etcd-failovers
about: the leader of three real etcd members crashes 60 times
programs:
  etcd: { service: etcd, replicas: 3 }
phases: { warmup: 5s, chaos: 487s }
faults:
  - { every: 8s, jitter: 0s..1s, for: 5s, crash: { nodes: { role: leader } } }
