apiVersion: faultline/v2
name: shop
about: two replicas store orders in PostgreSQL; is each order stored exactly once?
programs:
  shop:
    main: Shop.java
    libraries:
      - org.slf4j:slf4j-simple:2.0.20
      - org.postgresql:postgresql:42.7.15
      - com.zaxxer:HikariCP:7.1.0
    replicas: 2
    restartAfter: 1s
    environment: { DB_URL: "jdbc:postgresql://db/shop?socketTimeout=5" }
  db:
    service: postgres
    server: { init: schema.sql }
clients:
  buyer:
    http: { hosts: [shop], port: 8080, timeout: 500ms, retries: 2 }
    write: { post: /orders, body: $id }
    list: { get: /orders }
phases: { chaos: 10s }
swarm: { faults: 6 }
expect: { always: [exactly-once] }
