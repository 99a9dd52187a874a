apiVersion: faultline/v2
name: redis-lock
about: two replicas guard a read-modify-write with a Redis lock; is an update lost?
params: { fixed: false }
programs:
  carts:
    main: Carts.java
    libraries:
      - org.slf4j:slf4j-simple:2.0.20
      - org.postgresql:postgresql:42.7.15
      - com.zaxxer:HikariCP:7.1.0
      - redis.clients:jedis:8.0.2
    replicas: 2
    restartAfter: 2s
    environment: { DB_URL: "jdbc:postgresql://db/carts?socketTimeout=5", REDIS_URL: "redis://locks:6379", FENCING: $fixed }
  db: { service: postgres }
  locks: { service: redis }
clients:
  shopper:
    http: { hosts: [carts] }
    keys: 2
    append: { post: /carts/$key, body: $id }
    read: { get: /carts/$key }
phases: { chaos: 10s }
swarm: { faults: 6 }
expect: { always: [linearizable] }
