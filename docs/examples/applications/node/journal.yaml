apiVersion: faultline/v2
name: journal
about: a Node.js service appends events to a file; does it keep every event that it has acknowledged?
params: { fixed: false }
programs:
  journal: { command: [node, journal.js], environment: { SYNC: $fixed }, restartAfter: 1s }
clients:
  client:
    http: { hosts: [journal] }
    write: { post: /events, body: $id }
    list: { get: /events }
phases: { chaos: 10s, quiet: 5s, verify: 4s }
swarm: { faults: 6 }
expect: { always: [at-least-once] }
