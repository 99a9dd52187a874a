apiVersion: faultline/v2
name: redis-cluster
about: Redis syncs every write to its disk; does a failover in Redis Cluster keep every acknowledged one?
params: { nodeTimeout: 2000 }
programs:
  redis:
    command:
      [redis-server, --protected-mode, "no", --appendonly, "yes", --appendfsync, always,
       --repl-diskless-sync-delay, 0, --cluster-enabled, "yes", --cluster-node-timeout, $nodeTimeout]
    replicas: 6
  app:
    before:
      - command:
          - sh
          - -c
          - sleep 0.1; redis-cli --cluster create $(getent hosts redis1 redis2 redis3 redis4 redis5 redis6 | sed 's/ .*/:6379/')
            --cluster-replicas 1 --cluster-yes
    command: [/usr/bin/python3, orders.py, redis-cluster, redis1, redis2, redis3, redis4, redis5, redis6]
    replicas: 2
clients:
  client:
    http: { hosts: [app], timeout: 1500ms }
    write: { post: /orders, body: $id }
    list: { get: /orders }
phases: { warmup: 6s, chaos: 30s, quiet: 15s, verify: 2s }
swarm: { faults: 12, kinds: [kill, pause, isolation, network-split] }
expect: { always: [at-least-once] }
