# For defects of scenarios/benchmarks/defects.yaml: faults that trigger each in its benchmark scenario.
# KnownDefectsTest and the tests of jgroups-raft cover the others.
plans:
  # The leader dies between a snapshot and the end of the synchronisation; later the new server restarts.
  zookeeper-3642:
    seed: 3
    faults: |
      - { after: { printed: { line: /Sending snapshot/ } }, for: 3s, kill: { nodes: { role: leader } } }
      - { during: 10108ms..29280ms, kill: { nodes: [zk2] } }
      - { during: 52841ms..55512ms, kill: { nodes: [zk1] } }

  # A server dies after it has accepted a new epoch, but before it has logged the writes that it received.
  zookeeper-4785:
    seed: 36
    faults: |
      - { every: 5s, jitter: 0s..2s, for: 6s, kill: { nodes: { nodes: [zk1, zk2, zk3], mode: one } } }
      - after: { printed: { line: /received NEWLEADER/ }, delay: 0ms..400ms }
        for: 4s..8s
        times: 10
        kill: { nodes: { nodes: [zk1, zk2, zk3], mode: one } }

  # The first snapshot is never synced.
  zookeeper-first-snapshot:
    seed: 1
    faults: |
      - { during: 0ms..2300us, crash: { nodes: [zk1] } }

  # A kill falls between the creation of a log and its header. The pause moves both to just before the kill.
  zookeeper-2332:
    seed: 1
    faults: |
      - { every: 2500ms, for: 100ms, kill: { nodes: [zk] } }
      - { every: 2500ms, for: 2300ms, within: 150ms..30s, pause: { nodes: [zk] } }

  # The leader is interrupted, so it does not delete its znode, and its session survives.
  curator-202:
    seed: 1
    faults: |
      - { during: 10s..11s, kill: { nodes: [zk] } }

  # A session expires while its client waits. The client takes a second lease, but releases only the first.
  curator-315:
    seed: 1
    faults: |
      - { during: 10s..18s, isolation: { nodes: [holder] } }

  # Requests time out, but the pool keeps the connection, whose retransmissions have backed off.
  okhttp-3146:
    seed: 1
    faults: |
      - { during: 30s..90s, connection-blackhole: { nodes: [client] } }

  # Power fails while a chunk is appended. Without a footer at the end of the file, recovery finds no chunk.
  h2-2049:
    seed: 1
    faults: |
      - { during: 5s..60s, slow-disk: { nodes: [journal], factor: 2000 } }
      - { every: 4s, for: 500ms, within: 8s..60s, crash: { nodes: [journal] } }

  # The leader is cut off right after a snapshot, and appends an entry that it can never replace.
  microraft-54:
    seed: 1
    control: { expect.progress: "off" } # Only a leader writes, so the last write of the former one has failed.
    faults: |
      - { during: 55.8s..60s, isolation: { nodes: [member1] } }

  # The commit that blocks the trigger arrives after its timeout, and after Quartz has checked for it.
  # The pools of the two releases differ by a round trip: the first fault delays this commit in 2.3.2, the second in 2.3.0.
  quartz-145:
    seed: 1
    faults: |
      - { during: 5326ms..7500ms, isolation: { nodes: [timer] } }
      - { during: 15336ms..17500ms, isolation: { nodes: [timer] } }

  # A commit is retried on a new connection, and the delayed original then commits the next transaction.
  kafka-17754:
    seed: 1
    faults: |
      - { every: 2s, for: 1s, connection-delay: { nodes: [writer], extra: 1500ms } }

  # The process dies after erasing an element, but before updating the header.
  tape-67:
    seed: 1
    faults: |
      - { during: 5s..30s, slow-disk: { nodes: [spool], factor: 200 } }
      - { every: 2300ms, for: 100ms, within: 8s..30s, kill: { nodes: [spool] } }

  # Power fails after a response, but before the write-ahead log is synced.
  etcd-14370:
    seed: 1
    faults: |
      - { during: 1s..20s, slow-disk: { nodes: [etcd], factor: 30 } }
      - { after: { fsync-started: { node: etcd, file: /wal/ }, delay: 5ms }, within: 2s..6s, times: 1, for: 100ms, crash: { nodes: [etcd] } }
      - { after: { fsync-started: { node: etcd, file: /wal/ }, delay: 5ms }, within: 8s..12s, times: 1, for: 100ms, crash: { nodes: [etcd] } }
      - { after: { fsync-started: { node: etcd, file: /wal/ }, delay: 5ms }, within: 14s..18s, times: 1, for: 100ms, crash: { nodes: [etcd] } }

  # The isolated primary acknowledges writes until it demotes itself, and is rewound afterwards.
  # Either server can win the race to initialise the cluster, so each is isolated in turn.
  postgres-failover:
    seed: 1
    faults: |
      - { during: 2s..17s, network-split: { groups: [[db1, client], [db2, etcd]] } }
      - { during: 24s..39s, network-split: { groups: [[db2, client], [db1, etcd]] } }

  # The isolated master acknowledges writes, and discards them when it becomes a replica.
  redis-failover:
    seed: 1
    faults: |
      - { during: 8s..18s, network-split: { groups: [[redis1, client], [redis2, redis3]] } }

  # A reply arrives after its command has timed out.
  jedis-909:
    seed: 1
    faults: |
      - { during: 2s..5s, pause: { nodes: [redis] } }

  # The producer keeps the address that it resolved first.
  kafka-7755:
    seed: 1
    faults: |
      - { during: 4s..6s, address-change: { nodes: [kafka] } }

  # The old connection is half-open, so Lettuce keeps it until the TCP retransmission timeout.
  lettuce-2082:
    seed: 1
    faults: |
      - { during: 4s..6s, address-change: { nodes: [redis] } }

  # The connection of a blocked command dies silently, and has no timeout.
  redisson-6757:
    seed: 1
    faults: |
      - { during: 4s..8s, crash: { nodes: [redis] } }

  # One failed read cancels the subscription.
  spring-data-redis-2833:
    seed: 1
    faults: |
      - { during: 4s..14s, kill: { nodes: [redis] } }

  # The name is resolved again after the DNS cache has expired, and that lookup fails slowly.
  grpc-11227:
    seed: 1
    faults: |
      - { during: 35s..48s, dns-failure: { nodes: [client] } }
      - { during: 35s..48s, dns-delay: { nodes: [client], extra: 3s } }
      - { during: 36s..37s, connection-reset: { nodes: [client] } }

  # A scheduler that shuts down stops its heartbeats before its task has ended.
  db-scheduler-365:
    seed: 1
    faults: |
      - { after: { printed: { line: /begins/ }, by: app1 }, for: 20s, graceful-stop: { nodes: [app1] } }
      - { after: { printed: { line: /begins/ }, by: app2 }, within: 30s..60s, for: 20s, graceful-stop: { nodes: [app2] } }

  # The primary is cut off from the other members, and acknowledges writes until it steps down.
  mongodb-rollback:
    seed: 1
    faults: |
      - { during: 1s..5s, partial-split: { one: [mongo1], other: [mongo2, mongo3] } }

  # The same for a master of Redis Cluster, until its node timeout.
  redis-cluster-failover:
    seed: 1
    faults: |
      - { during: 2s..12s, network-split: { groups: [[redis1, app1, app2, client], [redis2, redis3, redis4, redis5, redis6]] } }
