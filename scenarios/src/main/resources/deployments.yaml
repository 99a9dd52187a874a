# What `init --like` writes for each preset. The record Deployment documents the keys.
cassandra:
  question: do requests at QUORUM succeed while a node is down, and when do the others mark it down?
  shard: token ranges
  storage: quorums
  replicas: 2
  copies: "write: quorum, read: quorum"
  down: 2m
  slo: 2s
ceph:
  question: does I/O continue while a host is down, and when are its OSDs marked out?
  shard: OSDs, which count as failed when they are marked out
  storage: quorums
  replicas: 2
  copies: "write: quorum, read: quorum"
  down: 12m
  slo: 2s
consul:
  question: how long are clients routed to the services of a dead node?
  shard: service instances
  storage: standbys
  replicas: 1
  promote: 100ms
  down: 90s
  slo: 30s
elasticsearch:
  question: how long are primary shards unavailable when a data node is lost?
  shard: primary shards
  storage: standbys
  replicas: 1
  copies: "rebuildAfter: 1m"
  promote: 100ms
  protocol: ["detector: { silence: { confirm: 0s } } # replicas are promoted when the node is removed; only rebuilding waits"]
  down: 2m
  slo: 35s
etcd:
  question: how long is there no leader when the leader is killed?
  shard: members, each with its share of the clients
  members: 3
  storage: standbys
  replicas: 2
  copies: "rebuildAfter: 24h"
  promote: 1ms
  protocol:
    - "leadership: { first: n0, handover: { state: rebuilt, answerTimeout: 10ms } } # a new leader takes over from silent members"
    - "detector: { kind: heartbeat-timeout, heartbeat: 100ms, suspect: 2s, failure: 2s } # clients leave a lost follower"
  pause: 500ms
  down: 1m
  slo: 5s
  leaderless: 5s
hazelcast:
  question: how long are partitions unavailable until their backups are promoted?
  shard: groups of Hazelcast partitions
  storage: standbys
  replicas: 1
  copies: "rebuildAfter: 1s"
  promote: 100ms
  down: 2m
  slo: 66s
hdfs:
  question: are blocks available while a DataNode is down, and when does the NameNode declare it dead?
  shard: groups of blocks
  storage: quorums
  replicas: 2
  copies: "write: quorum, read: quorum"
  down: 17m
  slo: 2s
kafka-brokers:
  question: how long do partitions have no leader when a broker is lost?
  shard: topic partitions
  storage: standbys
  replicas: 2
  copies: "rebuildAfter: 24h"
  promote: 100ms
  down: 1m
  slo: 11s
kubernetes:
  question: how long until the pods of a lost node run elsewhere?
  shard: pods
  protocol: ["recovery: { phases: { redistributing: 5s..15s }, maxConcurrent: 30 } # pod startup time"]
  down: 10m
  slo: 9m
mongodb:
  question: how long is there no primary when the primary is killed?
  shard: members, each with its share of the clients
  members: 3
  storage: standbys
  replicas: 2
  copies: "rebuildAfter: 24h"
  promote: 100ms
  protocol:
    - "leadership: { first: n0, handover: { state: rebuilt, answerTimeout: 10ms } } # a new primary takes over from silent members"
    - "detector: { kind: heartbeat-timeout, heartbeat: 2s, suspect: 10s, failure: 10s } # the primary notices a lost secondary"
  down: 1m
  slo: 25s
  leaderless: 25s
orleans:
  question: how long until the grains of a lost silo are activated elsewhere?
  shard: groups of grains
  protocol: ["recovery: { maxConcurrent: 30 }"]
  down: 90s
  slo: 30s
patroni:
  question: how long is there no primary when the primary is killed?
  shard: members, each with its share of the clients
  members: 3
  storage: standbys
  replicas: 2
  copies: "rebuildAfter: 24h"
  promote: 1s..1500ms
  protocol:
    - "leadership: { first: n0, handover: { state: rebuilt, answerTimeout: 10ms } } # a new primary takes over from silent members"
    - "detector: { kind: heartbeat-timeout, heartbeat: 10s, suspect: 30s, failure: 30s } # the key of a lost replica expires"
    - "quorum: ungated # the lock store decides, not a majority of the members"
  down: 90s
  slo: 33s
  leaderless: 31s
pekko:
  question: how long until the shards of a lost member are started elsewhere?
  shard: Cluster Sharding shards
  protocol: ["recovery: { phases: { detecting: 20s }, maxConcurrent: 30 } # down-removal-margin"]
  down: 2m
  slo: 50s
rabbitmq:
  question: how long are replicated queues unavailable when a node is lost?
  shard: replicated queues, which wait for the net tick here; quorum queues detect silence sooner
  storage: standbys
  replicas: 2
  copies: "rebuildAfter: 24h"
  promote: 100ms..600ms
  down: 2m
  slo: 77s
redis-cluster:
  question: how long are hash slots unavailable when a master is lost, and which writes are lost?
  shard: masters
  storage: standbys
  replicas: 1
  copies: "lag: 100ms, rebuildAfter: 24h"
  promote: 500ms..1s
  down: 90s
  slo: 32s
  tolerates: "[no-write-lost] # replication is asynchronous"
redis-sentinel:
  question: how long does a failover take when a master is lost, and which writes are lost?
  shard: masters, each with a sentinel
  members: 3
  storage: standbys
  replicas: 2
  copies: "lag: 100ms, rebuildAfter: 24h"
  promote: 1s
  down: 90s
  slo: 34s
  tolerates: "[no-write-lost] # replication is asynchronous"
zookeeper-sessions:
  question: how long does a standby wait for the lock of a client that has died?
  shard: clients that hold a lock
  storage: standbys
  replicas: 1
  promote: 10ms
  down: 1m
  slo: 14s
