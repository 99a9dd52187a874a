apiVersion: faultline/v2
name: sentinel-swarm
about: Redis syncs every write to its disk; does a failover by Sentinel keep every acknowledged one?
params: { downAfter: 2000 }
programs:
  redis:
    service: redis
    replicas: 3
    properties:
      appendonly: "yes"
      appendfsync: always
      sentinel.down-after-milliseconds: $downAfter
      sentinel.failover-timeout: 5000
clients:
  client:
    redis: { hosts: [redis] }
    write: { command: [RPUSH, orders, $id] }
    list: { command: [LRANGE, orders, 0, -1] }
phases: { chaos: 20s, quiet: 25s, verify: 2s }
swarm: { faults: 12, kinds: [crash, kill, pause, isolation, network-split] }
expect: { always: [at-least-once] }
