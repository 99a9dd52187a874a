apiVersion: faultline/v2
name: orders
about: is an order stored once, although its request times out and is sent again?
programs:
  db: { service: postgres, server: { init: orders.sql } }
  shop:
    main: Orders.java
    libraries: ["org.postgresql:postgresql:42.7.15"]
    replicas: 2
    arguments: [plain]
clients:
  buyer:
    http: { hosts: shop, timeout: 700ms, retries: 2 }
    sql: { hosts: db, database: shop }
    rate: 40/s
    write: { post: /orders, body: $id }
    list: { query: select ref from orders }
phases: { chaos: 3s, quiet: 2s, verify: 1s }
faults: [{ at: 1s, for: 1s, pause: { nodes: [shop1] } }]
expect: { always: [exactly-once] }
