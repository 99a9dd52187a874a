apiVersion: faultline/v2
name: postgres
about: the only synchronous standby is paused, and then the primary crashes; for how long do writes fail?
params: { standbys: "*" }
programs:
  db:
    service: postgres
    replicas: 2
    server: { init: orders.sql }
    properties: { synchronous_standby_names: $standbys }
clients:
  client:
    sql: { hosts: [db], database: postgres, user: postgres, timeout: 1s }
    write: { query: "insert into orders values ('$id')" }
    list: { query: select ref from orders }
phases: { chaos: 15s, quiet: 5s, verify: 4s }
faults:
  - { at: 3s, for: 4s, pause: { nodes: [db2] } }
  - { at: 10s, for: 1s, crash: { nodes: { role: primary } } }
expect: { always: [exactly-once] }
