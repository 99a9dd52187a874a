apiVersion: faultline/v2
name: quartz
about: Quartz keeps a recurring job in PostgreSQL under random faults; does the job still run afterwards?
params: { release: 2.3.0 }
programs:
  db: { service: postgres }
  timer:
    main: Timer.java
    libraries:
      - org.slf4j:slf4j-simple:2.0.20
      - org.postgresql:postgresql:42.7.15
      - org.quartz-scheduler:quartz:$release
    restartAfter: 2s
    properties:
      org.quartz.scheduler.idleWaitTime: 5000
      org.quartz.threadPool.threadCount: 2
      org.quartz.jobStore.class: org.quartz.impl.jdbcjobstore.JobStoreTX
      org.quartz.jobStore.driverDelegateClass: org.quartz.impl.jdbcjobstore.PostgreSQLDelegate
      org.quartz.jobStore.dbRetryInterval: 1000
      org.quartz.jobStore.misfireThreshold: 10000
      org.quartz.jobStore.dataSource: db
      org.quartz.dataSource.db.provider: hikaricp
      org.quartz.dataSource.db.driver: org.postgresql.Driver
      org.quartz.dataSource.db.URL: jdbc:postgresql://db/jobs?connectTimeout=2&socketTimeout=2
      org.quartz.dataSource.db.user: quartz
      org.quartz.dataSource.db.maxConnections: 3
topology: { network: { latency: 5ms } }
phases: { warmup: 5s, chaos: 30s, quiet: 45s }
swarm:
  faults: 10
  nodes: [db, timer]
  kinds: [kill, pause, isolation, message-loss, message-delay, connection-reset, connection-blackhole, connection-delay]
expect:
  observed:
    - { between: 65s..75s, printed: { line: /call \d+ returned/ } }
    - { between: 65s..75s, printed: { line: /trigger is BLOCKED/ }, count: 0 }
