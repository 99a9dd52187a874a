apiVersion: faultline/v2
name: drivers
programs:
  db: { service: postgres }
  cache: { service: redis }
  client:
    main: Drivers.java
    libraries:
      - org.postgresql:postgresql:42.7.15
      - com.zaxxer:HikariCP:7.1.0
      - org.flywaydb:flyway-core:13.15.0
      - org.flywaydb:flyway-database-postgresql:13.15.0
      - org.hibernate.orm:hibernate-core:7.4.18.Final
      - io.lettuce:lettuce-core:7.9.0.RELEASE
      - redis.clients:jedis:8.0.2
    arguments: ["db:5432", "cache:6379", .]
    files: migrations
    starts: 1s
topology: { network: { latency: 1ms } }
phases: { warmup: 0s, chaos: 120s, quiet: 0s }
expect:
  observed: [{ by: client, program-exited: { code: 0 } }]
