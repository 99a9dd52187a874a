apiVersion: faultline/v2
name: postgres-power-failure
programs:
  db: { service: postgres, server: { init: orders.sql } }
clients:
  writer:
    sql: { hosts: db, database: shop }
    write: { query: "insert into orders values ('$id')" }
    list: { query: select ref from orders }
phases: { chaos: 3s, quiet: 3s, verify: 2s }
faults: [{ at: 1s, for: 500ms, crash: { nodes: [db] } }]
expect: { always: [exactly-once] }
