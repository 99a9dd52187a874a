apiVersion: faultline/v2
name: lettuce
about: Lettuce pings Redis under random faults; does it get replies again afterwards?
params: { reconnect: false }
programs:
  redis: { service: redis }
  client:
    main: Poller.java
    libraries: ["io.lettuce:lettuce-core:6.2.2.RELEASE"]
    arguments: [$reconnect]
topology: { network: { latency: 1ms..10ms } }
phases: { warmup: 5s, chaos: 40s, quiet: 80s }
swarm:
  nodes: [redis, client]
  kinds: [kill, crash, pause, isolation, message-loss, message-delay, connection-reset, connection-blackhole, dns-failure, dns-delay, address-change]
expect:
  progress: off
  observed: [{ by: client, between: 100s..120s, printed: { line: /call \d+ returned/ } }]
