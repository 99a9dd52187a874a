apiVersion: faultline/v2
name: spring-data-redis
about: a Spring listener reads a Redis stream under random faults; does it receive records afterwards?
params: { cancelOnError: true }
programs:
  redis: { service: redis }
  client:
    main: Listener.java
    libraries:
      - org.slf4j:slf4j-simple:2.0.20
      - org.springframework.data:spring-data-redis:3.2.1
      - io.lettuce:lettuce-core:6.3.1.RELEASE
    arguments: [$cancelOnError]
topology: { network: { latency: 1ms..10ms } }
phases: { warmup: 5s, chaos: 40s, quiet: 80s }
# Without connection-blackhole, which Lettuce never notices.
swarm:
  nodes: [redis, client]
  kinds: [kill, pause, isolation, message-loss, message-delay, connection-reset, dns-failure, dns-delay]
expect:
  progress: off
  observed: [{ by: client, between: 100s..120s, printed: { line: /received/ } }]
