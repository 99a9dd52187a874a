apiVersion: faultline/v2
name: libraries
programs:
  db: { service: postgres }
  cache: { service: redis }
  client:
    main: Libraries.java
    libraries:
      - org.postgresql:postgresql:42.7.15
      - org.liquibase:liquibase-core:5.0.5
      - org.jobrunr:jobrunr:9.1.1
      - com.google.code.gson:gson:2.15.0
      - io.vertx:vertx-pg-client:5.2.3
      - redis.clients:jedis:8.0.2
    properties: { liquibase.analytics.enabled: "false" }
    files:
      changes.sql: |
        --liquibase formatted sql
        --changeset shop:1
        CREATE TABLE t (id INT);
        INSERT INTO t VALUES (40);
phases: { chaos: 40s }
expect:
  observed: [{ by: client, program-exited: { code: 0 } }]
