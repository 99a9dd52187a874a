apiVersion: faultline/v2
name: patroni-timeouts
about: etcd pauses, then Patroni's leader pauses, then its host dies; which timeouts fail over only for the last?
params: { ttl: 30, loop_wait: 10, retry_timeout: 10 }
programs:
  etcd: { service: etcd }
  db:
    command: [sh, start.sh]
    replicas: 2
    restartAfter: 1s
    files:
      conf/timeouts.yml: "bootstrap: { dcs: { ttl: $ttl, loop_wait: $loop_wait, retry_timeout: $retry_timeout } }"
clients:
  client:
    sql: { hosts: [db], database: postgres, user: postgres, timeout: 1s }
    rate: 4/s
    write: { query: "insert into orders values ('$id')" }
    list: { query: select ref from orders }
roles:
  leader: { printed: /ready to accept connections|the leader with the lock/, until: /demot|a secondary/ }
phases: { warmup: 20s, chaos: 55s, quiet: 40s, verify: 2s }
faults:
  - { at: 0s, jitter: 0s..5s, for: 7s, pause: { nodes: [etcd] } }
  - { at: 15s, jitter: 0s..10s, for: 14s, pause: { nodes: { role: leader } } }
  - { at: 45s, jitter: 0s..9.9s, crash: { nodes: { role: leader } } }   # its failover falls into the quiet phase
thresholds:
  "requests.answered{during:quiet}": [">0"]
