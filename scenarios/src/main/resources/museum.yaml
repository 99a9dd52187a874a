# What is told of public incidents. The record Incident says what the keys mean; the scenarios are in scenarios/museum.
incidents:
  cloudflare-etcd:
    title: "Cloudflare, 2020: a switch fails in part, and etcd has no leader"
    system: etcd, three members
    date: 2 November 2020
    sources:
      - https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/
      - https://decentralizedthoughts.github.io/2020-12-12-raft-liveness-full-omission/
      - https://www.repository.cam.ac.uk/handle/1810/323534
      - https://github.com/etcd-io/etcd/issues/8499
    told: |
      A switch failed in part. A cluster of etcd found no stable leader, and the API and the dashboard of Cloudflare were
      impaired for six hours and 33 minutes.
    simplified:
      - A member votes for another although it hears its leader, as in the original Raft. Jensen and Howard found that etcd did not quite behave so, and give a more complete model of the outage.
      - The databases that depended on etcd are left out.
    verdict: never election-livelock
    helped: |
      In a pre-vote, a member asks first if it would be elected, and begins no term unless it would. Jensen and Howard
      write that it might have prevented the outage. etcd has it by default since version 3.5.
    settings: { protocol.leadership.preVote: "true", protocol.leadership.loyalty: 1s, protocol.leadership.tick: 100ms }
  dynamodb-2015:
    title: "Amazon DynamoDB, 2015: storage servers ask for their membership again and again"
    system: the metadata service of DynamoDB, and the storage servers that ask it for their membership
    date: 20 September 2015
    sources:
      - https://aws.amazon.com/message/5467D2/
      - https://awsinsider.net/Articles/2015/09/28/outage-explanation.aspx
    told: |
      After a brief disruption of the network, many storage servers asked the metadata service for their membership at
      once. Answers took longer than they waited. So they took no more requests of customers, and asked again.
    simplified:
      - Load, work and patience are made up, since the sources do not state them. Only their relation matters.
      - A storage server without an answer goes on serving customers.
    verdict: never metastable
    helped: |
      Amazon gave the metadata service more capacity, had storage servers ask less often, and gave queries more time.
    settings: { workload.clients.timeout: 5s }
    advice:
      command: lint
      says: "set workload.workers.queue to 25"
      settings: { workload.workers.queue: "25" }
  github-2018:
    title: "GitHub, 2018: a site is cut off for 43 seconds, and databases fail over across the country"
    system: MySQL with Orchestrator
    date: 21 October 2018
    sources:
      - https://github.blog/2018-10-30-oct21-post-incident-analysis
      - https://github.com/openark/orchestrator/pull/884
    told: |
      For 43 seconds the main site on the east coast could not be reached. Orchestrator promoted databases on the west
      coast, which lacked the last writes. Service was degraded for 24 hours and 11 minutes.
    simplified:
      - The times after which Orchestrator acts, and the lag of the replicas, are made up. Each site has half of the primaries.
      - The replicas take over for a while, and give back when the site can be reached again. At GitHub, they went on to take writes.
    verdict: no-write-lost
    helped: |
      Orchestrator got a setting that forbids a failover to another region, `PreventCrossRegionMasterFailover`.
    settings: { protocol.recovery.brakes.notWhole: region }
  aiokafka-rebalance:
    title: "Kafka consumers, 2022: a message takes seven minutes, and the group rebalances for ever"
    system: consumers of Apache Kafka, with aiokafka
    date: 21 July 2022
    sources:
      - https://github.com/aio-libs/aiokafka/issues/848
      - https://github.com/confluentinc/confluent-kafka-dotnet/issues/785
    told: |
      A consumer took seven minutes for a message. After five minutes it left its group, which rebalanced, and another
      consumer got the same message. So it went on for ever.
    simplified:
      - One consumer is slow with all its messages; in the report, any consumer is slow with one of them.
      - Being thrown out and coming back is a recovery here.
    verdict: never recovery-livelock
    helped: |
      The maximum time between two polls has to be longer than any message takes, as the second source says.
    settings: { poll: 10m }
    advice:
      command: "tune --goal 'health.ratio>=99%' --minimise false.failures --vary poll=5m,10m,20m --repeat 5 --confirm 20"
      says: "poll=10m is better than today's settings"
      settings: { poll: 10m }
  akka-auto-down:
    title: "Akka: each side of a split network removes the other"
    system: Akka Cluster with auto-downing
    date: 9 March 2018
    sources:
      - https://github.com/akka/akka-core/pull/24697
      - https://github.com/akkadotnet/akka.net/issues/1640
    told: |
      With auto-downing, members that are unreachable for a while are removed. Each side of a split network does that to
      the other, and two clusters are left. A long garbage collection can have the same effect.
    simplified:
      - Each side is judged by one of its members, which hears the heartbeats of all. A member is unreachable after 5.5 s, and removed ten seconds later.
      - A removed member has to start anew in Akka; here it belongs to the others again when it is heard.
    verdict: never split-brain
    helped: |
      The documentation warns of auto-downing since then. A split-brain resolver keeps the side with the majority of the
      last known members.
    settings: { protocol.census.denominator: static }
  cas-hazelcast:
    title: "Hazelcast in Apereo CAS, 2016: heartbeats come no more often than they are due"
    system: Hazelcast, which stores the tickets of Apereo CAS
    date: 3 June 2016
    sources: ["https://github.com/apereo/cas/issues/1818"]
    told: |
      Hazelcast removed members that worked. CAS had set the maximum time without a heartbeat to five seconds, which is
      the interval between two heartbeats.
    simplified:
      - The maximum is a millisecond longer here than the interval, since the format demands that.
    verdict: no-false-failure
    helped: The reporter set the maximum to the 300 seconds that were the default of Hazelcast, and the problem was gone.
    settings: { protocol.detector.silence.suspect: 300s, protocol.detector.silence.failure: 300s }
    advice:
      command: lint
      says: "set hazelcast.max.no.heartbeat.seconds to 11"
      settings: { hazelcast.max.no.heartbeat.seconds: 11s }
  cassandra-one:
    title: "Cassandra, 2017: what was just written cannot be read"
    system: Apache Cassandra, which stores the data of crest by Metaswitch
    date: 25 October 2017
    sources: ["https://github.com/Metaswitch/crest/pull/372"]
    told: |
      A write to Cassandra succeeded, and a read immediately afterwards did not find the data.
    simplified:
      - Three nodes hold all keys, and messages to one of them are late for a while.
    verdict: no-stale-read
    helped: Reads and writes have the consistency level QUORUM since then.
    settings: { protocol.replication.write: quorum, protocol.replication.read: quorum }
  ceph-flapping:
    title: "Ceph, 2015: daemons are marked down, and mark themselves up again"
    system: OSDs of Ceph
    date: 17 November 2015
    sources:
      - https://github.com/ceph/ceph/pull/6615
      - https://github.com/ceph/ceph/pull/15480
      - https://github.com/rook/rook/pull/12715
    told: |
      The port of one of three racks is broken. The daemons in the other two have those of that rack marked down. These
      hear enough of each other to start again, and are marked down again.
    simplified:
      - A daemon contradicts as soon as it is marked down, and is up at once; a real one starts again first.
      - Ceph gives daemons with a history more time, which is left out.
    verdict: false.failures <60
    explained: status-changed
    helped: |
      A daemon shuts itself down when it has been marked down more than five times in ten minutes
      (`osd_max_markdown_count`).
    settings: { protocol.members.patience: "{ times: 5, within: 10m }" }
  consul-overloaded:
    title: "Consul, 2015: overloaded agents take healthy ones to have failed"
    system: Consul on small virtual machines
    version: before 0.7
    date: 2015 and 2016
    sources:
      - https://github.com/hashicorp/consul/issues/1180
      - https://github.com/hashicorp/consul/issues/916
    told: |
      Agents failed and joined again all the time, most of all on small virtual machines. An overloaded agent that checks
      a healthy one can miss the answer, and report that it has failed.
    simplified:
      - One agent is overloaded, the one whose view is judged. Messages reach it up to ten seconds late.
    verdict: no-false-failure
    helped: Consul 0.7 has Lifeguard, by which an agent takes into account that it may be ill itself.
    settings: { protocol.detector.lifeguard: "{}" }
  elasticsearch-masters:
    title: "Elasticsearch, 2015: each side of a split network has a master"
    system: Elasticsearch
    version: "1.4"
    date: 2 May 2015
    sources:
      - https://github.com/elastic/elasticsearch/issues/10935
      - https://github.com/elastic/elasticsearch/pull/15625
      - https://github.com/sighupio/module-logging/issues/18
    told: |
      The network went down between two nodes, and both became master. They formed no cluster again until one of them was
      restarted.
    simplified:
      - There are five nodes, since two have no majority without each other.
      - The first node that is there becomes master, without an election. The sides find each other again by themselves.
    verdict: never split-brain
    helped: |
      `minimum_master_nodes` should be at least a majority of the nodes that may be master. Elasticsearch 7 needs no such
      setting.
    settings: { protocol.leadership.presence.majority: "true" }
  etcd-same-timeout:
    title: "etcd, 2014: new members wait equally long, and elect nobody"
    system: etcd, three members
    date: 2 October 2014
    sources:
      - https://github.com/etcd-io/etcd/issues/1235
      - https://github.com/etcd-io/etcd/issues/15784
    told: |
      A new cluster took ten seconds to elect a leader, since the election time-out was not random. In 2023 the same was
      seen in simulations: members that started at the same instant drew the same random numbers.
    simplified:
      - All members start at the same instant, and messages always take equally long. So it never ends here.
    verdict: never election-livelock
    helped: The time-out is drawn at random, by each member for itself.
    settings: { protocol.leadership.timeout: 1s..2s }
  geode-49-percent:
    title: "Apache Geode, 2021: 49 percent are enough to go on"
    system: Apache Geode
    date: 18 November 2021
    sources: ["https://github.com/apache/geode/pull/7126"]
    told: |
      The quorum did not have to be a majority: any side of a split network with 49 percent of the weight went on.
    simplified:
      - All members have the same weight.
    verdict: never split-brain
    helped: The quorum has to be a majority since then.
    settings: { protocol.quorum: strict-majority }
  kafka-streams-leave:
    title: "Kafka Streams, 2023: an instance is replaced, and its tasks stand still for 45 seconds"
    system: an application with Kafka Streams, three instances
    date: 17 June 2023
    sources:
      - https://thriving.dev/blog/reduce-rebalance-downtime-for-stateless-kafka-streams-apps
      - https://go.mail-archive.com/users@kafka.apache.org/msg43935.html
    told: |
      An instance of an application was replaced, and nothing was processed for more than 45 s. By default an instance does
      not tell its group that it leaves, so the others take over when its session of 45 s is over. With Kafka Streams 4.1.2,
      someone measured 42.7 s.
    simplified:
      - The connections of the instance are closed when it ends. In the fixed scenario, that stands for the message that it leaves.
      - The instance in its place is left out. It gets nothing to do before the session is over, either.
    verdict: job.downtime max<1s
    helped: |
      With `internal.leave.group.on.close`, an instance says that it leaves, and the pause was shorter than 100 ms.
    settings: { protocol.detector: "{ kind: connections, silence: { kind: heartbeat-timeout, heartbeat: 3s, suspect: 45s, failure: 45s } }" }
  kafka-zookeeper:
    title: "Kafka brokers: six seconds without ZooKeeper are too few in a cloud"
    system: brokers of Apache Kafka, which have sessions with ZooKeeper
    sources: ["https://cwiki.apache.org/confluence/display/KAFKA/KIP-537%3A+Increase+default+zookeeper+session+timeout"]
    told: |
      The default time-out of a session was six seconds. In clouds, brokers lose their connection to ZooKeeper more often
      than in data centres, and sessions ended for nothing.
    simplified:
      - A broker is cut off for eight to twelve seconds once a minute; the source states no times.
    verdict: no-unnecessary-failure
    helped: The default is 18 seconds since KIP-537.
    settings: { protocol.detector.timeout: 18s }
    advice:
      command: "tune --goal 'detection.latency max<21s' --minimise unnecessary.failures --vary protocol.detector.timeout=6s,12s,18s,30s --repeat 10 --confirm 10"
      says: "timeout=18s is better than today's settings"
      settings: { protocol.detector.timeout: 18s }
  kubernetes-evictions:
    title: "Kubernetes, 2015: no node reports, and all pods are evicted"
    system: Kubernetes
    version: 1.1.3
    date: December 2015
    sources:
      - https://github.com/kubernetes/kubernetes/issues/19124
      - https://github.com/kubernetes/kubernetes/issues/24597
      - https://github.com/kubernetes/kubernetes/issues/77864
    told: |
      The API of a cloud provider was down. All nodes failed to update their status at about the same time, and their pods
      were evicted. At least one user lost data in such a case.
    simplified:
      - Evicted pods come back to the same node, which is a recovery here.
      - One node after the other has its pods evicted, every ten seconds, as in later versions.
    verdict: successes <=3
    helped: The controller evicts no pods when all nodes seem to be gone, since the fault is likely to be on its own side.
    settings: { protocol.recovery.brakes.alive: 45% }
  mongodb-memory-server:
    title: "MongoDB in tests: half a second without the primary is an election"
    system: a replica set of MongoDB, started by mongodb-memory-server
    date: 3 September 2026
    sources: ["https://github.com/typegoose/mongodb-memory-server/issues/995"]
    told: |
      Tests that ran side by side were interrupted again and again, since the primary had changed. The library sets the
      election time-out to 500 ms, so that replica sets start quickly.
    simplified:
      - The busy machine is a primary that stands still for up to six seconds.
    verdict: elections <=3
    explained: leader-elected
    helped: The advice is to set `electionTimeoutMillis` to the 10 000 that are the default of MongoDB.
    settings: { protocol.leadership.timeout: 10s..11500ms }
    advice:
      command: "tune --goal 'leaderless.duration max<15s' --minimise elections --vary protocol.leadership.timeout=500ms..575ms,1s..1150ms,5s..5750ms,10s..11500ms --repeat 10 --confirm 10"
      says: "timeout=10s..11500ms is better than today's settings"
      settings: { protocol.leadership.timeout: 10s..11500ms }
  openshift-azure:
    title: "OpenShift on Azure, 2019: etcd has less patience than the network needs"
    system: etcd, three members, in OpenShift 4
    date: 5 June 2019
    sources:
      - https://github.com/openshift/machine-config-operator/pull/820
      - https://github.com/openshift/cluster-etcd-operator/pull/218
    told: |
      On Azure, more than 40 percent of the round trips between members took over 25 ms. The recommendation was to raise
      the heartbeat interval from 100 to 500 ms, and the election time-out from 1000 to 2500 ms.
    simplified:
      - What the leader sends is held up for two seconds now and then; the sources state no such delays.
    verdict: elections <=4
    explained: leader-elected
    helped: OpenShift runs etcd with these times on Azure.
    settings: { protocol.leadership.heartbeat: 500ms, protocol.leadership.timeout: 2500ms..5s }
    advice:
      command: "tune --goal 'leaderless.duration max<9s' --minimise elections --vary protocol.leadership.timeout=1s..2s,1500ms..3s,2500ms..5s,5s..10s --repeat 10 --confirm 10"
      says: "timeout=2500ms..5s is better than today's settings"
      settings: { protocol.leadership.timeout: 2500ms..5s }
  orleans-told-dead:
    title: "Orleans: a silo is told that it is dead, and stops"
    system: silos of Microsoft Orleans
    date: 6 June 2019
    sources:
      - https://github.com/dotnet/orleans/issues/7505
      - https://github.com/dotnet/orleans/pull/5673
    told: |
      A silo that reads of its own death stops: *I have been told I am dead, so this silo will stop!* Until 2019 there were
      ten seconds for the answer to a probe, since then five, so that a dead silo is found sooner.
    simplified:
      - The silo is late with everything that it sends. The clocks that were wrong in the first source are left out.
    verdict: never self-inflicted-outage
    helped: Those who are not comfortable with the new default can set the old one, says the second source.
    settings: { protocol.detector.heartbeat: 10s, protocol.detector.timeout: 10s }
  patroni-ttl:
    title: "Patroni, 2021: the lock of the leader lasts for three seconds"
    system: PostgreSQL with Patroni
    version: 2.0.2
    date: 20 August 2021
    sources: ["https://github.com/patroni/patroni/issues/2040"]
    told: |
      A user had set `ttl` to 3 s, and `loop_wait` and `retry_timeout` to 1 s. A maintainer answered that this gives a lot
      of false positives instead of a fast failover.
    simplified:
      - The leader stands still for four to eight seconds once a minute; the source states no such times.
    verdict: leader.changes =0
    explained: partition-down
    helped: The advice is not to set `ttl` to less than 20 to 30 seconds.
    settings: { protocol.leadership.lasts: 30s, protocol.leadership.valid: 20s }
  pulsar-zookeeper:
    title: "Apache Pulsar, 2017: sessions end with each garbage collection of ZooKeeper"
    system: the broker monitor of Apache Pulsar, which has a session with ZooKeeper
    date: 25 May 2017
    sources: ["https://github.com/apache/pulsar/pull/432"]
    told: |
      When ZooKeeper paused for a garbage collection, the monitor could lose its session, and had to be restarted.
    simplified:
      - The garbage collections take ten seconds; the source states no time.
      - There are six sessions.
    verdict: no-false-failure
    helped: The time-out was raised from 5 to 30 seconds.
    settings: { protocol.detector.timeout: 30s }
    advice:
      command: lint
      says: "set protocol.detector.timeout to 12s"
      settings: { protocol.detector.timeout: 12s }
  rabbitmq-one-link:
    title: "RabbitMQ, 2018: one link is cut, and most nodes pause"
    system: RabbitMQ with `pause_minority`, seven nodes at three sites
    date: 9 August 2018
    sources:
      - https://github.com/rabbitmq/rabbitmq-server/issues/1667
      - https://github.com/rabbitmq/rabbitmq-server/pull/7206
    told: |
      One of three links between sites was cut. Nodes that missed others, which a third node could still see, paused until
      the whole cluster would be back. Three of seven nodes went on.
    simplified:
      - Each node that misses another one pauses, so that two go on, not three.
    verdict: never self-inflicted-outage
    helped: |
      Newer versions can store their metadata by Raft, which needs a majority, and not all.
    settings: { protocol.members.noQuorum.quorum: strict-majority }
  redis-cluster-votes:
    title: "Redis Cluster, 2015: votes expire before there is a majority"
    system: Redis Cluster, 48 masters and as many replicas
    version: 3.0 RC1
    date: 15 January 2015
    sources: ["https://github.com/redis/redis/issues/2285"]
    told: |
      A master was down, and others knew it. But reports of that count for twice the time-out of a node, which was 30 s,
      and no master had those of a majority together by then. So no replica took over.
    simplified:
      - There are 24 masters. Votes go to one place, and not to every master.
      - A message of the real cluster names few other nodes. So each vote is lost here with a chance of 15 in 16.
    verdict: eventually all-healthy
    helped: |
      With reports that count for ten times the time-out, the failover succeeded. Redis 3.0 has another solution.
    settings: { protocol.detector.watch.votes.valid: 150s }
  redis-jepsen:
    title: "Redis and Jepsen, 2013: two primaries take writes"
    system: Redis with Sentinel, five nodes
    date: 18 May 2013
    sources:
      - https://aphyr.com/posts/283-jepsen-redis
      - http://antirez.com/news/56
    told: |
      The network was split on purpose. The old primary and a new one both took writes, and 56 percent of the writes were
      lost in the end.
    simplified:
      - Each node is a primary of its own data, and a replica of others.
    verdict: never split-brain
    helped: |
      A primary that can no longer replicate has to refuse writes if there is a failover; the author of the test asks for
      that in the second source.
    settings: { protocol.members.noQuorum: "{ reaction: refuse-all, silence: 3s }" }
  redis-sentinel:
    title: "Redis Sentinel, 2021: the master changes again and again"
    system: Redis Sentinel
    date: 8 March 2021
    sources: ["https://github.com/redis/redis/issues/8607"]
    told: |
      Sentinel changed the master repeatedly. `down-after-milliseconds` was 500, and a short time without an answer was
      taken for a failure.
    simplified:
      - Each instance is busy for 0.8 to 1.5 s now and then; the source states no such times.
    verdict: no-unnecessary-failure
    helped: The user set it to 2000, and the error did not come back.
    settings: { down: 2s }
    advice:
      command: "tune --goal 'detection.latency max<3500ms' --minimise unnecessary.failures --vary down=500ms,1s,2s,5s --repeat 10 --confirm 10"
      says: "down=2s is better than today's settings"
      settings: { down: 2s }
  tikv-elections:
    title: "TiKV, 2016: a slow peer, and an election follows at once"
    system: TiKV
    date: 7 November 2016
    sources:
      - https://github.com/tikv/tikv/pull/1275
      - https://github.com/tikv/tikv/issues/1272
    told: |
      When a peer was slow at some point, an election followed very quickly, and the system was not stable. The election
      time-out was 1.5 s, and heartbeats came every 300 ms.
    simplified:
      - The slow peer is a leader that stands still for three to four seconds; the source states no such times.
    verdict: elections <=3
    explained: leader-elected
    helped: The time-out was raised to 5 s, and the interval of heartbeats to 1 s.
    settings: { protocol.leadership.heartbeat: 1s, protocol.leadership.timeout: 5s..10s }
    advice:
      command: "tune --goal 'leaderless.duration max<12s' --minimise elections --vary protocol.leadership.timeout=1500ms..3s,3s..6s,5s..10s,10s..20s --repeat 10 --confirm 10"
      says: "timeout=5s..10s is better than today's settings"
      settings: { protocol.leadership.timeout: 5s..10s }
# Known defects of released programs, which run as they are. The record Defect says what the keys mean.
defects:
  zookeeper-4925:
    title: "ZooKeeper 3.9.3: servers lack writes that were acknowledged"
    system: Apache ZooKeeper, five servers
    release: 3.9.3
    date: May 2025
    sources: ["https://github.com/apache/zookeeper/pull/2254"]
    told: |
      A server joins a cluster, and leaves out of its list of the latest writes what is committed meanwhile. If it leads
      later, it brings others up to date from this list. They lack those writes for good.
    scenario: zookeeper/lost-writes.yaml
    verdict: no-acknowledged-write-lost
    found: { seeds: 1..15, failing: 1, first: 13, after: 47 s }
    faults: |
      - during: 24658ms..48898ms
        kill: { nodes: [zk3, zk4] }
      - during: 35661ms..1m
        kill: { nodes: [zk2, zk5] }
      - every: 4338ms
        for: 3413ms
        within: 42310ms..55326ms
        kill: { nodes: [zk1] }
    explained: |
      29.658s  fault 0 begins: kill of zk3, zk4
      40.661s  fault 1 begins: kill of zk2, zk5
      51.648s  fault 2 begins: kill of zk1
      └─ 80.105s  no-acknowledged-write-lost  (and not without fault 0 and fault 1)
    rare: |
      A server that was down has to join, and to lead before others are up to date. So there are five servers, which are
      killed up to twenty times.
    helped: Release 3.9.4 has the fix.
    settings: { release: 3.9.4 }
  zookeeper-2845:
    title: "ZooKeeper 3.4.10: a server has a write that the others do not have"
    system: Apache ZooKeeper, three servers
    release: 3.4.10
    date: July 2017
    sources: ["https://github.com/apache/zookeeper/pull/310"]
    told: |
      A server that led keeps its data in memory when another one is elected. It may have writes in its log that no other
      server has, and that are not among these data. Nobody removes them, so it has them after its next start.
    scenario: zookeeper/different-data.yaml
    verdict: linearizable
    found: { seeds: 1..24, failing: 2, first: 10, after: less than 15 s }
    faults: |
      - during: 2045700us..3245700us
        kill: { nodes: [zk2] }
      - during: 13700us..6663700us
        partial-split: { one: [zk1], other: [zk3] }
      - during: 10239700us..26436700us
        kill: { nodes: [zk3] }
    explained: |
      7.046s  fault 0 begins: kill of zk2
      5.014s  fault 1 begins: partial-split of zk1 and zk3
      15.240s  fault 2 begins: kill of zk3
      └─ 80.463s  linearizable  (and not without fault 0 and fault 1)
    rare: |
      A write has to be in the log of the leader, and nowhere else, when it is killed. Slow disks and a slow network make
      that time longer.
    helped: Release 3.4.12 has the fix.
    settings: { release: 3.4.12 }
  zookeeper-3642:
    title: "ZooKeeper 3.5.9: a new server loses all that it was sent"
    system: Apache ZooKeeper, three servers, one of which joins late
    release: 3.5.9
    date: before 27 January 2023
    sources: ["https://github.com/apache/druid/pull/13715"]
    told: |
      A leader sends a snapshot to a server that joins, and crashes before it has said that this is all. The server has
      the snapshot in memory, but not on its disk. The next leader sends only what is newer. At its next start, the server
      lacks everything that was in the snapshot.
    scenario: zookeeper/after-snapshot.yaml
    verdict: no-acknowledged-write-lost
    found: { seeds: 1..16, failing: 12, first: 1, after: less than 15 s }
    faults: |
      - after: { printed: { line: /Sending snapshot/ } }
        for: 3s
        kill: { nodes: { role: leader } }
      - during: 21482ms..29782ms
        kill: { nodes: [zk1] }
    explained: |
      25.003s  fault 0 begins: kill of {role: leader}
      26.482s  fault 1 begins: kill of zk1
      └─ 80.303s  no-acknowledged-write-lost  (and not without fault 0)
    rare: |
      The leader has to crash between two packets that it sends at once. So one fault [waits](../guide/faults.md#when) until the
      leader says that it sends a snapshot. Without that fault, none of the same seeds fails.
    helped: Release 3.5.10 has the fix.
    settings: { release: 3.5.10 }
  zookeeper-4785:
    title: "ZooKeeper 3.9.1: a server leads without writes that it was sent"
    system: Apache ZooKeeper, three servers
    release: 3.9.1
    date: January 2024
    sources:
      - https://github.com/apache/zookeeper/pull/2111
      - https://github.com/apache/zookeeper/pull/2028
    told: |
      A server joins a new leader, and is sent what it lacks. It notes the new epoch and answers before it has stored these
      writes. If it ends in between, it starts again without them. With its newer epoch it can be elected in place of
      servers that have them, and these writes are lost.
    scenario: zookeeper/joining.yaml
    verdict: no-acknowledged-write-lost
    found: { seeds: 1..15, failing: 1, first: 8, after: 18 s }
    faults: |
      - every: 5s
        jitter: 0s..2s
        for: 6s
        kill: { nodes: { nodes: [zk1, zk2, zk3], mode: one } }
      - after: { printed: { line: /received NEWLEADER/ }, delay: 0ms..400ms }
        for: 4s..8s
        times: 10
        kill: { nodes: { nodes: [zk1, zk2, zk3], mode: one } }
    explained: |
      11.463s  fault 0 begins: kill of {nodes: [zk1, zk2, zk3], mode: one}
      17.945s  fault 1 begins: kill of {nodes: [zk1, zk2, zk3], mode: one}
      └─ 80.408s  no-acknowledged-write-lost  (and not without fault 0)
    rare: |
      A server has to end within a few milliseconds, and the leader before it is back. So the servers store writes in
      batches (`flushDelay`), which makes that time longer, and one fault [waits](../guide/faults.md#when) until a server joins.
      With slow disks in place of batches, none of 36 seeds failed.
    helped: Release 3.9.2 has the fix.
    settings: { release: 3.9.2 }
  curator-696:
    title: "Curator 5.5.0: two clients lead, and do not notice"
    system: LeaderLatch of Apache Curator, three clients and three ZooKeeper servers
    release: 5.5.0
    date: 18 December 2023
    sources:
      - https://github.com/apache/curator/issues/1211
      - https://github.com/apache/curator/pull/500
    told: |
      A client leads, and cannot reach ZooKeeper until its session has ended. When it is connected again, it finds the node
      of its old session, and believes that it leads. Then ZooKeeper deletes this node, and another client leads, too.
    scenario: curator/two-leaders.yaml
    verdict: "1 × printed {line: leads} between 158.000s and 159.000s"
    found: { seeds: 1..12, failing: 2, first: 7, after: less than 15 s }
    faults: |
      - during: 53304ms..67458ms
        isolation: { nodes: [zk1], direction: out }
      - during: 59892ms..67392ms
        isolation: { nodes: [zk3], direction: out }
    explained: |
      63.304s  fault 0 begins: isolation of zk1
      69.892s  fault 1 begins: isolation of zk3
      └─ 160.000s  1 × printed {line: leads} between 158.000s and 159.000s  (and not without fault 0)
    rare: |
      ZooKeeper has to be away for as long as a session lasts, and the client has to come back before the old node is
      deleted.
    helped: Release 5.7.0 has the fix.
    settings: { curator: 5.7.0 }
  zookeeper-first-snapshot:
    title: "ZooKeeper 3.9.6: a server never starts again after an early loss of power"
    system: Apache ZooKeeper, three servers
    release: 3.9.6
    sources:
      - https://github.com/apache/zookeeper/pull/117
      - https://github.com/apache/zookeeper/pull/1069
      - https://github.com/OpenBMP/obmp-docker/issues/13
    told: |
      At its first start, a server writes an empty snapshot, and then its log. It forces only the log to the disk, so a loss
      of power can leave the log alone. The server then refuses to start: *No snapshot found, but there are log entries.
      Something is broken!* Users have met this message. Whether for this reason, is not known.
    scenario: zookeeper/first-snapshot.yaml
    verdict: eventually programs-up
    found: { seeds: 1..16, failing: 9, first: 1, after: less than 15 s }
    faults: |
      - during: 0ms..2300us
        crash: { nodes: [zk1] }
    explained: |
      5.000s  fault 0 begins: crash of zk1
      └─ 75.000s  eventually programs-up
    rare: A server has to lose its power within half a minute of its first start.
    helped: |
      No release has a fix. As a control, servers are killed at the same times, but keep their power.
    settings: { swarm.kinds: "[kill]" }
