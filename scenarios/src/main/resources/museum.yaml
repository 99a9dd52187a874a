# Public incidents. The record Incident documents the keys; the scenarios are in scenarios/museum.
incidents:
  cloudflare-etcd:
    title: "Cloudflare, 2020: a partial switch failure leaves etcd without a leader"
    system: etcd, three members
    date: 2 November 2020
    sources:
      - https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/
      - https://decentralizedthoughts.github.io/2020-12-12-raft-liveness-full-omission/
      - https://www.repository.cam.ac.uk/handle/1810/323534
      - https://github.com/etcd-io/etcd/issues/8499
    told: |
      A switch partially failed. An etcd cluster could not establish a stable leader, and Cloudflare's API and dashboard
      were impaired for six hours and 33 minutes.
    simplified:
      - A member votes for a candidate even while it hears from its leader, as in the original Raft. Jensen and Howard found that etcd did not behave quite this way, and give a more complete model of the outage.
      - The databases that depended on etcd are not modelled.
    verdict: never election-livelock
    helped: |
      With pre-vote, a member first asks whether it would be elected, and starts a new term only if it would. Jensen and
      Howard write that this might have prevented the outage. It has been etcd's default since version 3.5.
    settings: { protocol.leadership.preVote: "true", protocol.leadership.loyalty: 1s, protocol.leadership.tick: 100ms }
  dynamodb-2015:
    title: "Amazon DynamoDB, 2015: storage servers keep retrying their membership requests"
    system: the DynamoDB metadata service, and the storage servers that request their membership from it
    date: 20 September 2015
    sources:
      - https://aws.amazon.com/message/5467D2/
      - https://awsinsider.net/Articles/2015/09/28/outage-explanation.aspx
    told: |
      After a brief network disruption, many storage servers requested their membership from the metadata service at once.
      Responses took longer than the timeout, so the servers stopped accepting customer requests and retried.
    simplified:
      - Load, service time and timeout are invented, because the sources do not state them. Only their ratios matter.
      - A storage server that gets no response keeps serving customers.
    verdict: never metastable
    helped: |
      Amazon added capacity to the metadata service, reduced the rate of membership requests, and lengthened their timeout.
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
      The main site on the east coast was unreachable for 43 seconds. Orchestrator promoted databases on the west coast,
      which lacked the latest writes. Service was degraded for 24 hours and 11 minutes.
    simplified:
      - Orchestrator's timeouts and the replication lag are invented. Each site has half of the primaries.
      - The replicas take over temporarily and fail back when the site is reachable again. At GitHub, they kept accepting writes.
    verdict: no-write-lost
    helped: |
      Orchestrator gained a setting that forbids cross-region failover, `PreventCrossRegionMasterFailover`.
    settings: { protocol.recovery.brakes.notWhole: region }
  aiokafka-rebalance:
    title: "Kafka consumers, 2022: a message takes seven minutes, and the group rebalances forever"
    system: Apache Kafka consumers using aiokafka
    date: 21 July 2022
    sources:
      - https://github.com/aio-libs/aiokafka/issues/848
      - https://github.com/confluentinc/confluent-kafka-dotnet/issues/785
    told: |
      A consumer needed seven minutes to process a message. After five minutes it left its group, the group rebalanced, and
      another consumer received the same message. The cycle repeated forever.
    simplified:
      - One consumer is slow with all its messages; in the report, one message is slow on every consumer.
      - Leaving and rejoining the group is modelled as a recovery.
    verdict: never recovery-livelock
    helped: |
      As the second source says, the maximum poll interval must be longer than the processing time of any message.
    settings: { poll: 10m }
    advice:
      command: "tune --goal 'health.ratio>=99%' --minimise false.failures --vary poll=5m,10m,20m --repeat 5 --confirm 20"
      says: "poll=10m is significantly better than the current settings"
      settings: { poll: 10m }
  akka-auto-down:
    title: "Akka: each side of a network split removes the other"
    system: Akka Cluster with auto-downing
    date: 9 March 2018
    sources:
      - https://github.com/akka/akka-core/pull/24697
      - https://github.com/akkadotnet/akka.net/issues/1640
    told: |
      Auto-downing removes members that have been unreachable for a while. In a network split, each side removes the other,
      which leaves two clusters. A long garbage collection pause can have the same effect.
    simplified:
      - One member on each side receives all heartbeats and decides for that side. A member is marked unreachable after 5.5 s and removed ten seconds later.
      - In Akka, a removed member must restart; here it rejoins as soon as its heartbeats arrive again.
    verdict: never split-brain
    helped: |
      The documentation has warned against auto-downing since then. A split-brain resolver keeps the side that has a
      majority of the last known members.
    settings: { protocol.census.denominator: static }
  cas-hazelcast:
    title: "Hazelcast in Apereo CAS, 2016: the timeout equals the heartbeat interval"
    system: Hazelcast, which stores the tickets of Apereo CAS
    date: 3 June 2016
    sources: ["https://github.com/apereo/cas/issues/1818"]
    told: |
      Hazelcast removed healthy members. CAS had set the heartbeat timeout to five seconds, the same as the heartbeat
      interval.
    simplified:
      - The timeout here is one millisecond longer than the interval, because the scenario format requires it to be longer.
    verdict: no-false-failure
    helped: The reporter set the timeout to 300 seconds, Hazelcast's default at the time, and the problem disappeared.
    settings: { protocol.detector.silence.suspect: 300s, protocol.detector.silence.failure: 300s }
    advice:
      command: lint
      says: "set hazelcast.max.no.heartbeat.seconds to 11"
      settings: { hazelcast.max.no.heartbeat.seconds: 11s }
  cassandra-one:
    title: "Cassandra, 2017: a read misses the preceding write"
    system: Apache Cassandra, as the data store of Metaswitch's crest
    date: 25 October 2017
    sources: ["https://github.com/Metaswitch/crest/pull/372"]
    told: |
      A write to Cassandra succeeded, and a read immediately afterwards did not find the data.
    simplified:
      - Three nodes hold all keys, and messages to one of them are delayed for a while.
    verdict: no-stale-read
    helped: Reads and writes were changed to consistency level QUORUM.
    settings: { protocol.replication.write: quorum, protocol.replication.read: quorum }
  ceph-flapping:
    title: "Ceph, 2015: daemons are marked down and mark themselves up again"
    system: Ceph OSDs
    date: 17 November 2015
    sources:
      - https://github.com/ceph/ceph/pull/6615
      - https://github.com/ceph/ceph/pull/15480
      - https://github.com/rook/rook/pull/12715
    told: |
      The network port of one of three racks is broken. The daemons in the other two racks get that rack's daemons marked
      down. Those still hear enough of each other to start again, and are then marked down again.
    simplified:
      - A daemon refutes being marked down and is up again immediately; a real daemon starts again first.
      - Ceph gives daemons with a history of failures more time, which is not modelled.
    verdict: false.failures <60
    explained: status-changed
    helped: |
      A daemon shuts itself down when it has been marked down more than five times in ten minutes
      (`osd_max_markdown_count`).
    settings: { protocol.members.patience: "{ times: 5, within: 10m }" }
  consul-overloaded:
    title: "Consul, 2015: overloaded agents declare healthy agents failed"
    system: Consul on small virtual machines
    version: before 0.7
    date: 2015 and 2016
    sources:
      - https://github.com/hashicorp/consul/issues/1180
      - https://github.com/hashicorp/consul/issues/916
    told: |
      Agents constantly failed and rejoined, especially on small virtual machines. An overloaded agent that probes a healthy
      one can miss the response and report it as failed.
    simplified:
      - One agent is overloaded, and the checks use its view. Messages reach it up to ten seconds late.
    verdict: no-false-failure
    helped: Consul 0.7 added Lifeguard, with which an agent takes into account that it may be unhealthy itself.
    settings: { protocol.detector.lifeguard: "{}" }
  elasticsearch-masters:
    title: "Elasticsearch, 2015: each side of a network split has a master"
    system: Elasticsearch
    version: "1.4"
    date: 2 May 2015
    sources:
      - https://github.com/elastic/elasticsearch/issues/10935
      - https://github.com/elastic/elasticsearch/pull/15625
      - https://github.com/sighupio/module-logging/issues/18
    told: |
      The network between two nodes went down, and both became master. They did not form one cluster again until one of them
      was restarted.
    simplified:
      - There are five nodes, because neither of two nodes is a majority on its own.
      - The first reachable node becomes master, without an election. The two sides rejoin automatically.
    verdict: never split-brain
    helped: |
      `minimum_master_nodes` should be at least a majority of the master-eligible nodes. Elasticsearch 7 no longer needs
      this setting.
    settings: { protocol.leadership.presence.majority: "true" }
  etcd-same-timeout:
    title: "etcd, 2014: new members have the same election timeout and elect no leader"
    system: etcd, three members
    date: 2 October 2014
    sources:
      - https://github.com/etcd-io/etcd/issues/1235
      - https://github.com/etcd-io/etcd/issues/15784
    told: |
      A new cluster took ten seconds to elect a leader because the election timeout was not randomised. The same happened in
      simulations in 2023: members that started at the same instant generated the same random numbers.
    simplified:
      - All members start at the same instant and latency is constant, so the split votes never end here.
    verdict: never election-livelock
    helped: Each member chooses its own random timeout.
    settings: { protocol.leadership.timeout: 1s..2s }
  geode-49-percent:
    title: "Apache Geode, 2021: 49 percent is enough for a quorum"
    system: Apache Geode
    date: 18 November 2021
    sources: ["https://github.com/apache/geode/pull/7126"]
    told: |
      The quorum did not have to be a majority: any side of a network split with 49 percent of the weight kept running.
    simplified:
      - All members have the same weight.
    verdict: never split-brain
    helped: The quorum must now be a majority.
    settings: { protocol.quorum: strict-majority }
  kafka-streams-leave:
    title: "Kafka Streams, 2023: replacing an instance stalls its tasks for 45 seconds"
    system: a Kafka Streams application, three instances
    date: 17 June 2023
    sources:
      - https://thriving.dev/blog/reduce-rebalance-downtime-for-stateless-kafka-streams-apps
      - https://go.mail-archive.com/users@kafka.apache.org/msg43935.html
    told: |
      An application instance was replaced, and nothing was processed for more than 45 s. By default, an instance does not
      notify its group when it leaves, so the others take over only when its 45 s session expires. One user measured 42.7 s
      with Kafka Streams 4.1.2.
    simplified:
      - The instance's connections close when it stops. In the fixed version, this represents the leave-group message.
      - The replacement instance is not modelled. It gets no work before the session expires either.
    verdict: job.downtime max<1s
    helped: |
      With `internal.leave.group.on.close`, an instance announces that it is leaving, and the pause was shorter than 100 ms.
    settings: { protocol.detector: "{ kind: connections, silence: { kind: heartbeat-timeout, heartbeat: 3s, suspect: 45s, failure: 45s } }" }
  kafka-zookeeper:
    title: "Kafka brokers: a six-second ZooKeeper session timeout is too short in the cloud"
    system: Apache Kafka brokers with ZooKeeper sessions
    sources: ["https://cwiki.apache.org/confluence/display/KAFKA/KIP-537%3A+Increase+default+zookeeper+session+timeout"]
    told: |
      The default session timeout was six seconds. Brokers lose their connection to ZooKeeper more often in the cloud than
      in data centres, and sessions expired unnecessarily.
    simplified:
      - A broker is cut off for eight to twelve seconds once a minute; the source states no times.
    verdict: no-unnecessary-failure
    helped: The default has been 18 seconds since KIP-537.
    settings: { protocol.detector.timeout: 18s }
    advice:
      command: "tune --goal 'detection.latency max<21s' --minimise unnecessary.failures --vary protocol.detector.timeout=6s,12s,18s,30s --repeat 10 --confirm 10"
      says: "timeout=18s is significantly better than the current settings"
      settings: { protocol.detector.timeout: 18s }
  kubernetes-evictions:
    title: "Kubernetes, 2015: no node reports its status, and all pods are evicted"
    system: Kubernetes
    version: 1.1.3
    date: December 2015
    sources:
      - https://github.com/kubernetes/kubernetes/issues/19124
      - https://github.com/kubernetes/kubernetes/issues/24597
      - https://github.com/kubernetes/kubernetes/issues/77864
    told: |
      A cloud provider's API was down. All nodes failed to update their status at about the same time, and their pods were
      evicted. At least one user lost data in such a case.
    simplified:
      - Evicted pods return to the same node, which is modelled as a recovery.
      - Pods are evicted from one node every ten seconds, as in later versions.
    verdict: successes <=3
    helped: The controller evicts no pods when all nodes appear to be down, because the fault is probably on its own side.
    settings: { protocol.recovery.brakes.alive: 45% }
  mongodb-memory-server:
    title: "MongoDB in tests: a half-second pause of the primary triggers an election"
    system: a MongoDB replica set started by mongodb-memory-server
    date: 3 September 2026
    sources: ["https://github.com/typegoose/mongodb-memory-server/issues/995"]
    told: |
      Tests running in parallel were repeatedly interrupted because the primary had changed. The library sets the election
      timeout to 500 ms so that replica sets start quickly.
    simplified:
      - The busy machine is modelled as a primary that pauses for up to six seconds.
    verdict: elections <=3
    explained: leader-elected
    helped: The advice is to set `electionTimeoutMillis` to MongoDB's default of 10 000. It also determines when a primary steps down.
    settings: { protocol.leadership.timeout: 10s..11500ms, protocol.leadership.resign: 10s }
    advice:
      command: "tune --goal 'leaderless.duration max<15s' --minimise elections --vary protocol.leadership.timeout=500ms..575ms,1s..1150ms,5s..5750ms,10s..11500ms --vary protocol.leadership.resign=500ms,1s,5s,10s --repeat 10 --confirm 10"
      says: "protocol.leadership.timeout=10s..11500ms protocol.leadership.resign=10s is significantly better than the current settings"
      settings: { protocol.leadership.timeout: 10s..11500ms, protocol.leadership.resign: 10s }
  openshift-azure:
    title: "OpenShift on Azure, 2019: etcd's timeouts are too short for the network"
    system: etcd, three members, in OpenShift 4
    date: 5 June 2019
    sources:
      - https://github.com/openshift/machine-config-operator/pull/820
      - https://github.com/openshift/cluster-etcd-operator/pull/218
    told: |
      On Azure, more than 40 percent of round trips between members took over 25 ms. The recommendation was to raise the
      heartbeat interval from 100 to 500 ms, and the election timeout from 1000 to 2500 ms.
    simplified:
      - The leader's messages are occasionally delayed by two seconds; the sources state no such delays.
    verdict: elections <=4
    explained: leader-elected
    helped: OpenShift runs etcd with these timings on Azure. The election timeout also determines when a leader steps down.
    settings: { protocol.leadership.heartbeat: 500ms, protocol.leadership.timeout: 2500ms..5s, protocol.leadership.resign: 2500ms }
    advice:
      command: "tune --goal 'leaderless.duration max<9s' --minimise elections --vary protocol.leadership.timeout=1s..2s,1500ms..3s,2500ms..5s,5s..10s --vary protocol.leadership.resign=1s,1500ms,2500ms,5s --repeat 10 --confirm 10"
      says: "protocol.leadership.timeout=2500ms..5s protocol.leadership.resign=2500ms is significantly better than the current settings"
      settings: { protocol.leadership.timeout: 2500ms..5s, protocol.leadership.resign: 2500ms }
  orleans-told-dead:
    title: "Orleans: a silo is told that it is dead, and stops"
    system: Microsoft Orleans silos
    date: 6 June 2019
    sources:
      - https://github.com/dotnet/orleans/issues/7505
      - https://github.com/dotnet/orleans/pull/5673
    told: |
      A silo that learns it has been declared dead stops: *I have been told I am dead, so this silo will stop!* In 2019, the
      probe timeout was reduced from ten seconds to five so that dead silos are detected sooner.
    simplified:
      - All of the silo's outgoing messages are delayed. The incorrect clocks in the first source are not modelled.
    verdict: never self-inflicted-outage
    helped: The second source says that users who are not comfortable with the new default can restore the old one.
    settings: { protocol.detector.heartbeat: 10s, protocol.detector.timeout: 10s }
  patroni-ttl:
    title: "Patroni, 2021: the leader lock expires after three seconds"
    system: PostgreSQL with Patroni
    version: 2.0.2
    date: 20 August 2021
    sources: ["https://github.com/patroni/patroni/issues/2040"]
    told: |
      A user had set `ttl` to 3 s, and `loop_wait` and `retry_timeout` to 1 s. A maintainer replied that this gives many
      false positives instead of a fast failover.
    simplified:
      - The leader pauses for four to eight seconds once a minute; the source states no such times.
    verdict: leader.changes =0
    explained: partition-down
    helped: The advice is not to set `ttl` below 20 to 30 seconds.
    settings: { protocol.leadership.lasts: 30s, protocol.leadership.valid: 20s }
  pulsar-zookeeper:
    title: "Apache Pulsar, 2017: sessions expire whenever ZooKeeper pauses for garbage collection"
    system: the Apache Pulsar broker monitor, which holds a ZooKeeper session
    date: 25 May 2017
    sources: ["https://github.com/apache/pulsar/pull/432"]
    told: |
      When ZooKeeper paused for garbage collection, the monitor could lose its session and had to be restarted.
    simplified:
      - Each garbage collection takes ten seconds; the source states no duration.
      - There are six sessions.
    verdict: no-false-failure
    helped: The timeout was raised from 5 to 30 seconds.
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
      One of three links between sites was cut. Nodes that lost contact with peers that a third node could still see paused
      until the whole cluster was back. Three of seven nodes kept running.
    simplified:
      - Every node that loses contact with another pauses, so two nodes keep running instead of three.
    verdict: never self-inflicted-outage
    helped: |
      Newer versions can store their metadata with Raft, which needs only a majority of the nodes.
    settings: { protocol.members.noQuorum.quorum: strict-majority }
  redis-cluster-votes:
    title: "Redis Cluster, 2015: votes expire before they form a majority"
    system: Redis Cluster, 48 masters and as many replicas
    version: 3.0 RC1
    date: 15 January 2015
    sources: ["https://github.com/redis/redis/issues/2285"]
    told: |
      A master was down, and other masters had noticed. But failure reports were valid for only twice the node timeout, that
      is 30 s, and no master collected reports from a majority in that time. No replica took over.
    simplified:
      - There are 24 masters. Votes are collected in one place instead of by every master.
      - In the real cluster, each message mentions only a few other nodes. To model this, each vote is lost with probability 15/16.
    verdict: eventually all-healthy
    helped: |
      With reports valid for ten times the timeout, the failover succeeded. Redis 3.0 uses a different solution.
    settings: { protocol.detector.watch.votes.valid: 150s }
  redis-jepsen:
    title: "Redis and Jepsen, 2013: two primaries accept writes"
    system: Redis with Sentinel, five nodes
    date: 18 May 2013
    sources:
      - https://aphyr.com/posts/283-jepsen-redis
      - http://antirez.com/news/56
    told: |
      The network was split deliberately. The old primary and a new one both accepted writes, and 56 percent of the writes
      were eventually lost.
    simplified:
      - Each node is the primary for its own data and a replica for other nodes.
    verdict: never split-brain
    helped: |
      If failover is used, a primary that can no longer replicate must refuse writes. The author of the test asks for this
      in the second source.
    settings: { protocol.members.noQuorum: "{ reaction: refuse-all, silence: 3s }" }
  redis-sentinel:
    title: "Redis Sentinel, 2021: the master keeps changing"
    system: Redis Sentinel
    date: 8 March 2021
    sources: ["https://github.com/redis/redis/issues/8607"]
    told: |
      Sentinel changed the master repeatedly. `down-after-milliseconds` was 500, so a brief lack of response was treated as
      a failure.
    simplified:
      - Each instance is occasionally busy for 0.8 to 1.5 s; the source states no such times.
    verdict: no-unnecessary-failure
    helped: The user raised the setting to 2000, and the error did not recur.
    settings: { down: 2s }
    advice:
      command: "tune --goal 'detection.latency max<3500ms' --minimise unnecessary.failures --vary down=500ms,1s,2s,5s --repeat 10 --confirm 10"
      says: "down=2s is significantly better than the current settings"
      settings: { down: 2s }
  tikv-elections:
    title: "TiKV, 2016: a slow peer immediately triggers an election"
    system: TiKV
    date: 7 November 2016
    sources:
      - https://github.com/tikv/tikv/pull/1275
      - https://github.com/tikv/tikv/issues/1272
    told: |
      Whenever a peer was briefly slow, an election followed very quickly, which made the system unstable. The election
      timeout was 1.5 s, and the heartbeat interval 300 ms.
    simplified:
      - The slow peer is modelled as a leader that pauses for three to four seconds; the source states no such times.
    verdict: elections <=3
    explained: leader-elected
    helped: The timeout was raised to 5 s, and the heartbeat interval to 1 s. The timeout also determines when a leader steps down.
    settings: { protocol.leadership.heartbeat: 1s, protocol.leadership.timeout: 5s..10s, protocol.leadership.resign: 5s }
    advice:
      command: "tune --goal 'leaderless.duration max<12s' --minimise elections --vary protocol.leadership.timeout=1500ms..3s,3s..6s,5s..10s,10s..20s --vary protocol.leadership.resign=1500ms,3s,5s,10s --repeat 10 --confirm 10"
      says: "protocol.leadership.timeout=5s..10s protocol.leadership.resign=5s is significantly better than the current settings"
      settings: { protocol.leadership.timeout: 5s..10s, protocol.leadership.resign: 5s }
# Known defects in released applications, which run unmodified. The record Defect documents the keys.
defects:
  zookeeper-4925:
    title: "ZooKeeper 3.9.3: servers lose acknowledged writes"
    system: Apache ZooKeeper, five servers
    release: 3.9.3
    date: May 2025
    sources: ["https://github.com/apache/zookeeper/pull/2254"]
    told: |
      A server that joins a cluster omits the writes committed meanwhile from its list of recent writes. If it later becomes
      leader, it synchronises other servers from this list, and they permanently lack those writes.
    scenario: zookeeper/lost-writes.yaml
    verdict: no-acknowledged-write-lost
    seed: 36
    faults: |
      - during: 45943ms..1m
        kill: { nodes: [zk1] }
      - every: 4581ms
        for: 396ms
        within: 46255ms..1m
        kill: { nodes: [zk4] }
      - during: 46650ms..51524ms
        kill: { nodes: [zk5] }
    explained: |
      50.943s  fault 0 begins: kill of zk1
      55.836s  fault 1 begins: kill of zk4
      └─ 80.105s  no-acknowledged-write-lost  (also requires fault 0 and fault 2)
      51.650s  fault 2 begins: kill of zk5
    rare: |
      A server that was down must rejoin and then become leader before the others have caught up. The scenario therefore has
      five servers and up to twenty kills. With seed 36, zk5 rejoins and receives 22 writes at 56.7 s. It leads from
      60.6 s, and at 65.0 s sends zk1 a `DIFF` without them.
    helped: Release 3.9.4 has the fix.
    settings: { release: 3.9.4 }
  zookeeper-2845:
    title: "ZooKeeper 3.4.10: one server has a write that the others lack"
    system: Apache ZooKeeper, three servers
    release: 3.4.10
    date: July 2017
    sources: ["https://github.com/apache/zookeeper/pull/310"]
    told: |
      A former leader keeps its in-memory data when a new leader is elected. Its log may contain writes that are neither in
      that data nor on any other server. These writes are never removed, so they appear after the server's next restart.
    scenario: zookeeper/different-data.yaml
    verdict: linearizable
    seed: 10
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
      └─ 80.396s  linearizable  (also requires fault 0 and fault 1)
    rare: |
      The leader must be killed while a write is in its log and nowhere else. Slow disks and a slow network widen that
      window.
    helped: Release 3.4.12 has the fix.
    settings: { release: 3.4.12 }
  zookeeper-3642:
    title: "ZooKeeper 3.5.9: a new server loses the snapshot that it received"
    system: Apache ZooKeeper, three servers, one of which joins late
    release: 3.5.9
    date: before 27 January 2023
    sources: ["https://github.com/apache/druid/pull/13715"]
    told: |
      A leader sends a snapshot to a joining server and crashes before announcing the end of the synchronisation. The server
      has the snapshot in memory but not on disk. The next leader sends only newer writes. After its next restart, the
      server lacks everything that was in the snapshot.
    scenario: zookeeper/after-snapshot.yaml
    verdict: no-acknowledged-write-lost
    seed: 3
    faults: |
      - after: { printed: { line: /Sending snapshot/ } }
        for: 3s
        kill: { nodes: { role: leader } }
      - during: 10108ms..29280ms
        kill: { nodes: [zk2] }
      - during: 52841ms..55512ms
        kill: { nodes: [zk1] }
    explained: |
      26.204s  fault 0 begins: kill of {role: leader}
      15.108s  fault 1 begins: kill of zk2
      57.841s  fault 2 begins: kill of zk1
      └─ 80.203s  no-acknowledged-write-lost  (also requires fault 0)
    rare: |
      The leader must crash between two packets that it sends back to back. One fault therefore
      [waits](../guide/faults.md#when) until the leader logs that it is sending a snapshot.
    helped: Release 3.5.10 has the fix.
    settings: { release: 3.5.10 }
  zookeeper-4785:
    title: "ZooKeeper 3.9.1: a server becomes leader without writes that it received"
    system: Apache ZooKeeper, three servers
    release: 3.9.1
    date: January 2024
    sources:
      - https://github.com/apache/zookeeper/pull/2111
      - https://github.com/apache/zookeeper/pull/2028
    told: |
      A server joins a new leader and receives the writes that it lacks. It records the new epoch and acknowledges before it
      has stored these writes. If it stops in between, it restarts without them. With its newer epoch, it can be elected
      instead of servers that have the writes, which are then lost.
    scenario: zookeeper/joining.yaml
    verdict: no-acknowledged-write-lost
    seed: 36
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
      11.789s  fault 0 begins: kill of {nodes: [zk1, zk2, zk3], mode: one}
      18.006s  fault 1 begins: kill of {nodes: [zk1, zk2, zk3], mode: one}
      └─ 80.368s  no-acknowledged-write-lost  (also requires fault 0)
    rare: |
      A server must stop within a window of a few milliseconds, and the leader must stop before that server is back. The
      servers therefore batch their writes (`flushDelay`), which widens the window, and one fault
      [waits](../guide/faults.md#when) until a server joins.
      With seed 8, a kill instead leaves an empty log, which prevents a restart
      ([ZOOKEEPER-2332](https://github.com/apache/zookeeper/pull/2141)).
    helped: Release 3.9.2 has the fix.
    settings: { release: 3.9.2 }
  zookeeper-4409:
    title: "ZooKeeper 3.9.2: a follower serves writes that it never logged"
    system: Apache ZooKeeper, three servers
    release: 3.9.2
    date: November 2021
    sources:
      - https://github.com/apache/zookeeper/pull/1774
      - https://github.com/apache/zookeeper/pull/2163
    told: |
      A follower loses its leader and closes the socket. Its `SyncThread` then fails to send an acknowledgement, and dies of a
      `NullPointerException` (`SendAckRequestProcessor.java:67`). The report ends there, but the thread still had writes in
      its queue. The follower has applied them in memory, so the next leader does not send them again. After its next
      restart, it permanently lacks them.
    scenario: zookeeper/sync-thread.yaml
    verdict: no-acknowledged-write-lost
    seed: 3
    faults: |
      - during: 1s..6s
        pause: { nodes: [zk1] }
      - during: 12s..13s
        kill: { nodes: [zk1] }
    explained: |
      6.000s  fault 0 begins: pause of zk1
      17.000s  fault 1 begins: kill of zk1
      └─ 25.348s  no-acknowledged-write-lost  (also requires fault 0)
    rare: |
      The queue must hold writes when the socket is closed. The servers therefore batch their writes (`flushDelay`), and a
      pause lets a backlog build up. A [guided search](../guide/root-cause.md#failure-groups) finds it without an aimed fault.
    helped: Release 3.9.3 has the fix.
    settings: { release: 3.9.3 }
  zookeeper-stale-memory:
    title: "ZooKeeper 3.9.2: a new leader truncates writes that are in its own log"
    system: Apache ZooKeeper, three servers
    release: 3.9.2
    sources:
      - https://github.com/apache/zookeeper/pull/2111
      - https://github.com/apache/zookeeper/pull/2188
    told: |
      Since the fix of [ZOOKEEPER-4785](zookeeper-4785.md), a joining follower logs the writes that it missed before it stores
      the new epoch (`Learner.java:763-775`). It applies them only when the leader confirms that it is up to date. If the
      leader dies in between, the follower does not reload its log, because its server was not yet running
      (`ZooKeeperServer.java:936`). Its new epoch wins the next election, and it tells the other servers to truncate their
      logs to its stale memory.
    scenario: zookeeper/stale-memory.yaml
    verdict: no-acknowledged-write-lost
    seed: 1
    faults: |
      - during: 0s..6s
        kill: { nodes: [zk2] }
      - during: 3s..10s
        kill: { nodes: [zk1] }
      - after: { printed: { line: /Sent NEWLEADER ack/ }, by: zk2 }
        for: 10s
        kill: { nodes: [zk3] }
    explained: |
      5.000s  fault 0 begins: kill of zk2
      8.000s  fault 1 begins: kill of zk1
      11.204s  fault 2 begins: kill of zk3
      └─ 30.103s  no-acknowledged-write-lost  (also requires fault 0 and fault 1)
    rare: The leader must die within one round trip of the follower's acknowledgement, while the third server is down.
    helped: |
      Release 3.9.3 applies committed writes before it stores the epoch (ZOOKEEPER-4394). It does not add them to its list of
      recent writes, though, so half of the seeds still lose writes through [ZOOKEEPER-4925](zookeeper-4925.md). Release
      3.9.6 has both fixes.
    settings: { release: 3.9.6 }
  curator-696:
    title: "Curator 5.5.0: two clients are leader without noticing"
    system: Apache Curator's LeaderLatch, three clients and three ZooKeeper servers
    release: 5.5.0
    date: 18 December 2023
    sources:
      - https://github.com/apache/curator/issues/1211
      - https://github.com/apache/curator/pull/500
    told: |
      The leading client cannot reach ZooKeeper until its session has expired. After reconnecting, it finds the znode of its
      old session and concludes that it is still the leader. ZooKeeper then deletes that znode, and another client becomes
      leader too.
    scenario: curator/two-leaders.yaml
    verdict: "1 × printed {line: leads} between 158.000s and 159.000s"
    seed: 1
    faults: |
      - during: 53304ms..67458ms
        isolation: { nodes: [zk1], direction: out }
      - during: 59892ms..67392ms
        isolation: { nodes: [zk3], direction: out }
    explained: |
      63.304s  fault 0 begins: outbound isolation of zk1
      69.892s  fault 1 begins: outbound isolation of zk3
      └─ 158.000s  1 × printed {line: leads} between 158.000s and 159.000s  (also requires fault 0)
    rare: |
      ZooKeeper must be unreachable for the length of the session timeout, and the client must reconnect before the old
      znode is deleted.
    helped: Release 5.7.0 has the fix.
    settings: { curator: 5.7.0 }
  zookeeper-first-snapshot:
    title: "ZooKeeper 3.9.6: a server cannot restart after an early power failure"
    system: Apache ZooKeeper, three servers
    release: 3.9.6
    sources:
      - https://github.com/apache/zookeeper/pull/117
      - https://github.com/apache/zookeeper/pull/1069
      - https://github.com/OpenBMP/obmp-docker/issues/13
    told: |
      On its first start, a server writes an empty snapshot and then its log. It calls fsync only on the log, so a power
      failure can leave the log without the snapshot. The server then refuses to start: *No snapshot found, but there are
      log entries. Something is broken!* Users have reported this message, but it is not known whether this was the cause.
    scenario: zookeeper/first-snapshot.yaml
    verdict: eventually programs-up
    seed: 1
    faults: |
      - during: 0ms..2300us
        crash: { nodes: [zk1] }
    explained: |
      5.000s  fault 0 begins: crash of zk1
      └─ 75.000s  eventually programs-up
    rare: A server must lose power within half a minute of its first start.
    helped: |
      No release has a fix. As a control, the servers are killed at the same times without losing power.
    settings: { swarm.kinds: "[kill]" }
  zookeeper-2099:
    title: "ZooKeeper 3.9.6: a leader sends a follower a transaction log with a gap"
    system: Apache ZooKeeper, five servers
    release: 3.9.6
    date: June 2019 or earlier
    sources:
      - https://issues.apache.org/jira/browse/ZOOKEEPER-2099
      - https://github.com/apache/zookeeper/pull/972
    told: |
      A follower that receives a snapshot goes on appending to its old transaction log, which therefore lacks the writes in
      the snapshot. If it becomes the leader, it synchronizes a late follower from that log (`LearnerHandler.java:881` in
      3.9.5). It checks only that the log reaches its recent writes (`LearnerHandler.java:886`), so it misses the gap. The
      late follower logs a digest mismatch, and serves clients without those writes. This also happens with five ordinary
      JVMs and the default storage settings.
    scenario: zookeeper/log-gap.yaml
    verdict: no-acknowledged-write-lost
    seed: 1
    faults: |
      - during: 0s..26s
        kill: { nodes: [zk1] }
      - during: 1s..15s
        pause: { nodes: [zk5] }
      - during: 21s..29s
        kill: { nodes: [zk4] }
    explained: |
      5.000s  fault 0 begins: kill of zk1
      6.000s  fault 1 begins: pause of zk5
      26.000s  fault 2 begins: kill of zk4
      └─ 45.105s  no-acknowledged-write-lost  (also requires fault 0 and fault 1)
    rare: |
      Two servers must miss the same writes, so it takes five servers. The future leader must not restart, because its new
      log file would exceed the size limit for this kind of synchronization. A guided search of
      [lost-writes.yaml](../examples/applications/zookeeper/lost-writes.yaml) found it in 3.9.4 with kills alone.
    helped: |
      No release up to 3.9.6 has a fix. With a negative `zookeeper.snapshotSizeFactor`, the leader sends a snapshot instead of
      its log.
    settings: { snapshotSizeFactor: "-1" }
  zookeeper-2354:
    title: "ZooKeeper 3.9.6: a server that is killed while it rejoins cannot restart"
    system: Apache ZooKeeper, three servers
    release: 3.9.6
    date: October 2019 or earlier
    sources:
      - https://github.com/apache/zookeeper/pull/1109
    told: |
      A joining server stores the leader's snapshot or transactions (`Learner.java:760`, `804`) before the new epoch (`813`).
      Killed in between, it refuses to start: *The current epoch, 1, is older than the last zxid*. This also happens on an
      ordinary JVM. The report concerns snapshots; transactions have been affected since 3.9.2.
    scenario: zookeeper/stale-epoch.yaml
    verdict: eventually programs-up
    seed: 1
    faults: |
      - during: 0s..4s
        kill: { nodes: [zk3] }
      - after: { fsync-started: { node: zk3, file: /log\.2/ } }
        for: 1s
        times: 1
        kill: { nodes: [zk3] }
    explained: |
      5.000s  fault 0 begins: kill of zk3
      9.001s  fault 1 begins: kill of zk3
      └─ 25.000s  eventually programs-up  (also requires fault 0)
    rare: The kill must precede the write to `currentEpoch.tmp`.
    helped: Only the 3.4 branch has a fix. The control kills the server one fsync later.
    settings: { "faults[1].after.fsync-started.file": /currentEpoch/ }
  jgroups-raft-after-merge:
    title: "jgroups-raft 1.1.4: no leader after a one-way partition"
    system: jgroups-raft, three members
    release: 1.1.4
    sources:
      - https://github.com/jgroups-extras/jgroups-raft/issues/306
    told: |
      A leader that receives no messages steps down. The followers still hear it, so they keep their view and consider it the
      leader. When the views merge, a follower can become coordinator. It sees no relevant change and starts no election
      (`ELECTION.java:66`), so no member can write. This also happens on an ordinary JVM over loopback. The source describes a
      different cause of this symptom, fixed in 1.1.0.
    scenario: jgroups-raft/after-merge.yaml
    verdict: "printed {line: committed} by raft1 between 49.000s and 57.000s"
    seed: 1
    faults: |
      - during: 25ms..24985ms
        network-split: { groups: [[raft1], [raft3]], oneWay: true }
    explained: |
      2.025s  fault 0 begins: one-way network-split
      └─ 57.000s  printed {line: committed} by raft1 between 49.000s and 57.000s
    rare: The members' random addresses decide who coordinates the merged view.
    helped: No release has a fix. As a control, a member without a leader starts an election after a timeout.
    settings: { electionTimeout: "true" }
  jgroups-raft-higher-term:
    title: "jgroups-raft 1.1.4: a member with a higher term never accepts the leader"
    system: jgroups-raft, three members
    release: 1.1.4
    date: December 2016, for an earlier election algorithm
    sources:
      - https://github.com/jgroups-extras/jgroups-raft/issues/48
    told: |
      A coordinator raises its term with each unanswered voting round, and is then killed. The others elect a leader in a lower
      term. After restarting, the member ignores that leader's announcement (`BaseElection.java:201`) and drops its entries
      without replying (`RAFT.java:802`). Nothing starts an election, so the member can neither write nor replicate. This also
      happens on ordinary JVMs over loopback, with `kill -9`.
    scenario: jgroups-raft/higher-term.yaml
    verdict: "printed {line: committed} by raft3 between 49.000s and 57.000s"
    seed: 1
    faults: |
      - { during: 2s..12s, kill: { nodes: [raft1] } }
      - { during: 4s..14s, kill: { nodes: [raft2] } }
      - { during: 10s..20s, kill: { nodes: [raft3] } }
    explained: |
      4.000s  fault 0 begins: kill of raft1
      6.000s  fault 1 begins: kill of raft2
      12.000s  fault 2 begins: kill of raft3
      └─ 57.000s  printed {line: committed} by raft3 between 49.000s and 57.000s  (also requires fault 0 and fault 1)
    rare: A second member must fail just before the election. The scenario therefore schedules its three kills.
    helped: No release has a fix. As a control, a member without a leader starts an election after a timeout.
    settings: { electionTimeout: "true" }
  jgroups-raft-first-vote:
    title: "jgroups-raft 1.1.4: a member cannot restart after an early power failure"
    system: jgroups-raft, three members
    release: 1.1.4
    sources:
      - https://github.com/jgroups-extras/jgroups-raft/commit/a9790625c8624755e9961e55d4fdb24f091f88f2
    told: |
      A member appends its vote to a file without fsync (`MetadataStorage.java:155`), even with `log_use_fsync`. A power
      failure can leave the file's new length, but zeros for the vote. Every start then fails with an `EOFException`. An
      image of a real ext4 file system, copied seconds after the vote, gives the same bytes and exception.
    scenario: jgroups-raft/first-vote.yaml
    verdict: "printed {line: committed} by raft1 between 49.000s and 57.000s"
    seed: 1
    faults: |
      - during: 10412ms..10761ms
        crash: { nodes: [raft1] }
    explained: |
      12.412s  fault 0 begins: crash of raft1
      └─ 57.000s  printed {line: committed} by raft1 between 49.000s and 57.000s
    rare: A member must lose power within half a minute of its first vote.
    helped: |
      Version 2.0.0.Beta1, which was not tested, adds the fsync. As a control, the members are killed without losing power.
    settings: { swarm.kinds: "[kill]" }
  activemq-own-lock:
    title: "ActiveMQ 6.3.3: after a disk error at start-up, a broker waits for its own lock"
    system: ActiveMQ Classic, one broker with KahaDB
    release: 6.3.3
    sources:
      - https://github.com/apache/activemq/blob/activemq-6.3.1/activemq-broker/src/main/java/org/apache/activemq/util/LockFile.java
    told: |
      A starting broker locks a file, and then writes and syncs a timestamp in it (`LockFile.java:87-88` in 6.3.1). If that
      fails, it keeps the lock (`LockFile.java:105`), but logs that another server has it. Every further attempt finds the lock
      held by its own JVM (`LockFile.java:69`), so the broker never starts, and a standby cannot take over until it is killed.
      This also happens with two ordinary JVMs on a file system that is full when the first one starts.
    scenario: activemq/own-lock.yaml
    verdict: "printed {line: stored a message} between 53.000s and 63.000s"
    seed: 11
    faults: |
      - during: 1900ms..4400ms
        disk-error: { nodes: [broker] }
    explained: |
      4.900s  fault 0 begins: disk-error of broker
      └─ 63.000s  printed {line: stored a message} between 53.000s and 63.000s
    rare: The disk must fail while the broker starts. That is likely if the same disk error has just stopped it.
    helped: |
      No release up to 6.3.3 has a fix. With the locker's `failIfLocked`, which rules out a standby, the broker exits and can be
      restarted.
    settings: { failIfLocked: "true" }
  hsqldb-full-disk:
    title: "HSQLDB 2.7.4: commits succeed on a full disk, and are lost"
    system: HSQLDB, embedded, with a sync at every commit
    release: 2.7.4
    sources:
      - https://hsqldb.org/doc/2.0/guide/dbproperties-chapt.html
    told: |
      With `hsqldb.write_delay=false`, each commit syncs the transaction log. If writing to the log fails, the commit catches
      the exception and records a warning in the event log, which is off by default (`TransactionManagerCommon.java:299-300`, `310-311`).
      The client gets neither an exception nor an `SQLWarning`. The rows are visible until the process is killed. This also
      happens on an ordinary JVM with a full file system.
    scenario: hsqldb/full-disk.yaml
    verdict: no-acknowledged-write-lost
    seed: 27
    faults: |
      - during: 4s..12s
        disk-full: { nodes: [journal] }
      - during: 13s..15s
        kill: { nodes: [journal] }
    explained: |
      6.000s  fault 0 begins: disk-full of journal
      15.000s  fault 1 begins: kill of journal
      └─ 17.007s  no-acknowledged-write-lost  (also requires fault 0)
    rare: The process must be killed before a checkpoint or an orderly shutdown writes the rows again.
    helped: No release up to 2.7.4 has a fix. As a control, the process is killed without its disk filling up.
    settings: { swarm.kinds: "[kill]" }
