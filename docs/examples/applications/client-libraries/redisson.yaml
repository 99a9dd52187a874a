apiVersion: faultline/v2
name: redisson
about: a thread waits in a Redisson blocking queue under random faults; does it get jobs afterwards?
params: { poll: false }
programs:
  redis: { service: redis }
  client:
    main: Consumer.java
    libraries: ["org.slf4j:slf4j-simple:1.7.36", "org.redisson:redisson:3.23.2"]
    arguments: [$poll]
topology: { network: { latency: 1ms..10ms } }
phases: { warmup: 5s, chaos: 40s, quiet: 80s }
swarm:
  nodes: [redis, client]
  kinds: [kill, crash, pause, isolation, message-loss, message-delay, connection-reset, connection-blackhole, dns-failure, dns-delay]
expect:
  progress: off
  observed: [{ by: client, between: 100s..120s, printed: { line: /took job/ } }]
