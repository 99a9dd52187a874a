apiVersion: faultline/v2
name: sentinel
about: a partition isolates the Redis master, and Sentinel promotes a replica; is every acknowledged write kept?
params: { split: 10s }
programs:
  redis:
    service: redis
    replicas: 3
    properties: { sentinel.down-after-milliseconds: 2000, sentinel.failover-timeout: 5000 }
clients:
  client:
    redis: { hosts: [redis] }
    write: { command: [RPUSH, orders, $id] }
    list: { command: [LRANGE, orders, 0, -1] }
phases: { chaos: 20s, quiet: 25s, verify: 4s }
faults:
  - { at: 8s, for: $split, network-split: { groups: [[redis1, client], [redis2, redis3]] } }
expect: { always: [exactly-once] }
