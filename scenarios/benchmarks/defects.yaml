# The suite of "benchmarks.jar defects". No scenario here aims a fault at its defect.
defects:
  - name: zookeeper-4925
    scenario: ../../docs/examples/applications/zookeeper/lost-writes.yaml
    control: { release: 3.9.4 }
    check: no-acknowledged-write-lost
    report: https://github.com/apache/zookeeper/pull/2254
  - name: zookeeper-2845
    scenario: ../../docs/examples/applications/zookeeper/different-data.yaml
    control: { release: 3.4.12 }
    check: linearizable
    report: https://github.com/apache/zookeeper/pull/310
  - name: zookeeper-3642
    scenario: ../../docs/examples/applications/zookeeper/late-server.yaml
    control: { release: 3.5.10 }
    check: no-acknowledged-write-lost
    report: https://github.com/apache/druid/pull/13715
  - name: zookeeper-4785
    scenario: ../../docs/examples/applications/zookeeper/batched-writes.yaml
    control: { release: 3.9.6 }
    check: no-acknowledged-write-lost
    report: https://github.com/apache/zookeeper/pull/2111
  - name: zookeeper-first-snapshot
    scenario: ../../docs/examples/applications/zookeeper/first-snapshot.yaml
    control: { programs.jvmOptions: "[-Dzookeeper.snapshot.trust.empty=true]" }
    check: eventually programs-up
    report: https://github.com/apache/zookeeper/pull/1069
  - name: curator-696
    scenario: ../../docs/examples/applications/curator/two-leaders.yaml
    control: { curator: 5.7.0 }
    report: https://github.com/apache/curator/issues/1211
  - name: zookeeper-2332
    scenario: ../../docs/examples/applications/zookeeper/standalone.yaml
    control: { release: 3.9.4 }
    check: eventually programs-up
    report: https://github.com/apache/zookeeper/pull/2141
  - name: curator-202
    scenario: ../../docs/examples/applications/curator-recipes/selector.yaml
    control: { release: 2.8.0 }
    report: https://github.com/apache/curator/issues/723
  - name: curator-315
    scenario: ../../docs/examples/applications/curator-recipes/semaphore.yaml
    control: { release: 2.11.0 }
    report: https://github.com/apache/curator/issues/835
  - name: okhttp-3146
    scenario: ../../docs/examples/applications/okhttp/okhttp.yaml
    control: { release: 3.14.5 }
    report: https://github.com/square/okhttp/issues/3146
  - name: h2-2049
    scenario: ../../docs/examples/applications/h2-mvstore/h2-mvstore.yaml
    control: { release: 1.4.200 }
    check: no-acknowledged-write-lost
    report: https://github.com/h2database/h2database/pull/2049
  - name: microraft-54
    scenario: ../../docs/examples/applications/microraft/microraft.yaml
    control: { release: "0.9" }
    check: exactly-once
    report: https://github.com/MicroRaft/MicroRaft/pull/54
  - name: quartz-145
    scenario: ../../docs/examples/applications/quartz/quartz.yaml
    control: { release: 2.3.2 }
    check: "no printed {line: /trigger is BLOCKED/}"
    report: https://github.com/quartz-scheduler/quartz/issues/145
  - name: kafka-17754
    scenario: ../../docs/examples/applications/kafka-transactions/kafka-transactions.yaml
    control: { transactionVersion: "2" }
    check: exactly-once
    report: https://issues.apache.org/jira/browse/KAFKA-17754
  - name: tape-67
    scenario: ../../docs/examples/applications/tape/tape.yaml
    control: { major: "2" }
    report: https://github.com/square/tape/pull/67
  # The same symptom has a second cause, which only the example's election timeout avoids.
  - name: jgroups-raft-306
    scenario: ../../docs/examples/applications/jgroups-raft/no-leader.yaml
    control: { release: 1.1.4.Final, electionTimeout: "true" }
    report: https://github.com/jgroups-extras/jgroups-raft/issues/306
  # The control is the installed etcd, which must be 3.4.21 or later; conda-forge has no fixed release.
  - name: etcd-14370
    scenario: ../../docs/examples/applications/clusters/etcd-single.yaml
    control: { release: "3.4" }
    check: at-least-once
    report: https://github.com/etcd-io/etcd/issues/14370
  - name: postgres-failover
    scenario: ../../docs/examples/applications/patroni/lost-writes.yaml
    control: { synchronous: "true" }
    check: at-least-once
    report: https://patroni.readthedocs.io/en/latest/replication_modes.html
  # No setting makes these two failovers safe. The controls wait longer than any fault lasts.
  - name: redis-failover
    scenario: ../../docs/examples/applications/clusters/sentinel-swarm.yaml
    control: { downAfter: "600000" }
    check: at-least-once
    report: https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/#consistency-under-partitions
  - name: redis-cluster-failover
    scenario: ../../docs/examples/applications/clusters/redis-cluster.yaml
    control: { nodeTimeout: "600000" }
    check: at-least-once
    report: https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/#write-safety
  - name: mongodb-rollback
    scenario: ../../docs/examples/applications/clusters/mongodb.yaml
    control: { w: majority }
    check: at-least-once
    report: https://www.mongodb.com/docs/manual/core/replica-set-rollbacks/
  - name: jedis-909
    scenario: ../../docs/examples/applications/client-libraries/jedis.yaml
    control: { release: 3.1.0 }
    check: got the reply to
    report: https://github.com/redis/jedis/issues/909
  - name: kafka-7755
    scenario: ../../docs/examples/applications/client-libraries/kafka-producer.yaml
    control: { release: 2.1.1 }
    report: https://issues.apache.org/jira/browse/KAFKA-7755
  - name: lettuce-2082
    scenario: ../../docs/examples/applications/client-libraries/lettuce.yaml
    control: { reconnect: "true" }
    report: https://github.com/redis/lettuce/issues/2082
  - name: redisson-6757
    scenario: ../../docs/examples/applications/client-libraries/redisson.yaml
    control: { poll: "true" }
    report: https://github.com/redisson/redisson/issues/6757
  - name: spring-data-redis-2833
    scenario: ../../docs/examples/applications/client-libraries/spring-data-redis.yaml
    control: { cancelOnError: "false" }
    report: https://github.com/spring-projects/spring-data-redis/issues/2833
  - name: grpc-11227
    scenario: ../../docs/examples/applications/client-libraries/grpc.yaml
    control: { release: 1.66.0 }
    check: Panic
    report: https://github.com/grpc/grpc-java/issues/11227
  - name: db-scheduler-365
    scenario: ../../docs/examples/applications/client-libraries/db-scheduler.yaml
    control: { release: 16.7.1 }
    check: overlaps another
    report: https://github.com/kagkarlsson/db-scheduler/issues/365
