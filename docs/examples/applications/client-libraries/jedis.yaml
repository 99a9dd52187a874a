apiVersion: faultline/v2
name: jedis
about: Jedis reuses a connection after a timeout; does each command get its own reply?
params: { release: 2.9.0 }
programs:
  redis: { service: redis }
  client: { main: Echo.java, libraries: ["redis.clients:jedis:$release"] }
topology: { network: { latency: 1ms..10ms } }
phases: { warmup: 3s, chaos: 30s, quiet: 10s }
swarm:
  nodes: [redis, client]
  kinds: [kill, crash, pause, isolation, message-loss, message-delay, connection-reset, connection-blackhole, dns-failure, dns-delay]
expect:
  progress: off
  observed:
    - { printed: { line: /got the reply to/ }, count: 0 }
    - { printed: { line: /matches/ } }
