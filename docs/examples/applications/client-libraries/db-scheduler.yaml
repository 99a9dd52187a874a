apiVersion: faultline/v2
name: db-scheduler
about: two schedulers share a long task; does it run once while one of them shuts down?
params: { release: "11.7" }
programs:
  db: { service: postgres, server: { init: db-scheduler.sql } }
  app:
    main: Exporter.java
    libraries:
      - org.slf4j:slf4j-simple:1.7.36
      - org.postgresql:postgresql:42.7.15
      - com.github.kagkarlsson:db-scheduler:$release
    replicas: 2
    restartAfter: 1s
topology: { network: { latency: 1ms..10ms } }
phases: { warmup: 5s, chaos: 60s, quiet: 20s }
# Without pauses and partitions: a scheduler that misses its heartbeats loses its task by design.
swarm:
  nodes: [app1, app2]
  kinds: [kill, crash, graceful-stop, connection-reset]
expect:
  progress: off
  observed:
    - { printed: { line: /overlaps another during shutdown/ }, count: 0 }
    - { printed: { line: /ends alone/ } }
