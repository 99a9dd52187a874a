apiVersion: faultline/v2
name: patroni-lost-writes
about: does a failover of PostgreSQL keep every acknowledged write?
params: { synchronous: false }
programs:
  etcd: { service: etcd }
  db:
    command: [sh, start.sh]
    replicas: 2
    restartAfter: 1s
    files:
      conf/replication.yml: |   # Patroni 3.2 and later raise ttl to at least 20
        bootstrap:
          dcs: { ttl: 6, loop_wait: 1, retry_timeout: 2, synchronous_mode: $synchronous, synchronous_mode_strict: $synchronous }
clients:
  client:
    sql: { hosts: [db], database: postgres, user: postgres, timeout: 1s }
    rate: 10/s
    write: { query: "insert into orders values ('$id')" }
    list: { query: select ref from orders }
phases: { warmup: 15s, chaos: 40s, quiet: 30s, verify: 2s }
swarm: { faults: 12, kinds: [crash, kill, pause, isolation, network-split] }
expect: { always: [at-least-once] }
