apiVersion: faultline/v2
name: mongodb
about: MongoDB journals every write; does an election in a replica set keep every acknowledged one?
params: { w: 1 }
programs:
  mongo:
    service: mongodb
    replicas: 3
    properties: { settings.electionTimeoutMillis: 1000, settings.heartbeatIntervalMillis: 500 }
  app:
    command: [/usr/bin/python3, orders.py, mongodb, mongo1, mongo2, mongo3]
    environment: { WRITE_CONCERN: $w }
clients:
  client:
    http: { hosts: [app], timeout: 1500ms }
    write: { post: /orders, body: $id }
    list: { get: /orders }
phases: { warmup: 2s, chaos: 8s, quiet: 5s, verify: 1s }
swarm: { faults: 8, nodes: [mongo], kinds: [partial-split] }
expect: { always: [at-least-once] }
