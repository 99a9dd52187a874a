apiVersion: faultline/v2
name: galera
about: does a Galera cluster of MariaDB keep every acknowledged write?
programs:
  db: { command: [sh, galera.sh], replicas: 3, restartAfter: 2s }
  app: { command: [/usr/bin/python3, orders.py, galera, db1, db2, db3] }
clients:
  client:
    http: { hosts: [app] }
    write: { post: /orders, body: $id }
    list: { get: /orders }
phases: { warmup: 12s, chaos: 20s, quiet: 40s, verify: 4s }
swarm: { faults: 6, nodes: [db] }
expect: { always: [at-least-once] }
