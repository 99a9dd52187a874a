apiVersion: faultline/v2
name: redis-with-log
programs:
  db: { service: redis, properties: { appendonly: "yes", appendfsync: always } }
clients:
  writer:
    redis: { hosts: db }
    write: { command: [SADD, orders, $id] }
    list: { command: [SMEMBERS, orders] }
phases: { chaos: 3s, quiet: 2s, verify: 2s }
faults: [{ at: 1s, for: 500ms, crash: { nodes: [db] } }]
expect: { always: [at-least-once] }
