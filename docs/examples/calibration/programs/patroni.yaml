apiVersion: faultline/v2
name: patroni-failovers
about: the host of a real Patroni leader, with the default timeouts, crashes 20 times
programs:
  etcd: { service: etcd }
  db: { command: [sh, start.sh], directory: ../../applications/patroni, replicas: 2, restartAfter: 1s }
roles:
  leader: { printed: /ready to accept connections|the leader with the lock/, until: /demot|a secondary/ }
phases: { chaos: 1660s }
faults:
  - { every: 80s, jitter: 0s..10s, for: 40s, crash: { nodes: { role: leader } } }
