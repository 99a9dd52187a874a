apiVersion: faultline/v2
name: outbox
about: two replicas write each order to PostgreSQL and Kafka; do both end up with the same orders?
params: { fixed: false }
programs:
  orders:
    main: Orders.java
    libraries:
      - org.slf4j:slf4j-simple:2.0.20
      - org.postgresql:postgresql:42.7.15
      - com.zaxxer:HikariCP:7.1.0
      - org.apache.kafka:kafka-clients:4.4.0
    replicas: 2
    restartAfter: 2s
    properties: { org.slf4j.simpleLogger.log.org.apache.kafka: error }
    environment: { DB_URL: "jdbc:postgresql://db/orders?socketTimeout=3", KAFKA: "events:9092", USE_OUTBOX: $fixed }
  db: { service: postgres }
  events: { service: kafka }
clients:
  buyer:
    http: { hosts: [orders] }
    kafka: { hosts: [events] }
    rate: 5/s
    write: { post: /orders, body: $id }
    list: { get: /orders }
    copy: { topic: orders }
phases: { chaos: 10s, verify: 8s }
swarm: { faults: 6 }
expect: { always: [convergence, at-least-once] }
