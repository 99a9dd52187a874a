# What real systems do about failures by default. The record Preset says what the keys mean, and Formula what follows the sign =.
cassandra:
  about: Apache Cassandra, whose nodes judge each other by the rhythm of their gossip
  version: "5.0.9"
  sources:
    - https://github.com/apache/cassandra/blob/cassandra-5.0.9/src/java/org/apache/cassandra/gms/FailureDetector.java#L342
    - https://github.com/apache/cassandra/blob/cassandra-5.0.9/src/java/org/apache/cassandra/gms/Gossiper.java#L337
  documented: "no bound: phi > 8 with an exponential model is silence of 18.4 mean intervals between news of a node, of 1 s to 2 s each"
  decides:
    - what: "a node is down after a silence of 18.4 times the mean interval between its news"
      lines: [https://github.com/apache/cassandra/blob/cassandra-5.0.9/src/java/org/apache/cassandra/gms/FailureDetector.java#L356]
    - what: "intervals above 2 s are not learnt from"
      lines: [https://github.com/apache/cassandra/blob/cassandra-5.0.9/src/java/org/apache/cassandra/gms/FailureDetector.java#L509]
    - what: "after a pause of its own of 5 s a node marks no other down for 5 s"
      lines: [https://github.com/apache/cassandra/blob/cassandra-5.0.9/src/java/org/apache/cassandra/gms/FailureDetector.java#L342]
  missing: ["that nodes which are taken to be dead are told less often", "that nothing is copied until an operator replaces a node", "that each side of a network partition has its own view: the run shows that of the node called coordinator"]
  parameters:
    phi_convict_threshold: { is: "8" }
    cassandra.max_local_pause_in_ms: { is: 5s, unit: ms, or: [maxLocalPause] }
  protocol:
    detector:
      kind: gossip
      silence: { kind: phi-accrual, heartbeat: 1s, threshold: = phi_convict_threshold, model: exponential, window: 1000, pause: 0ms, longest: 2s, check: 1s }
    suspicion: { healing: by-heartbeat, ownPause: { longer: = cassandra.max_local_pause_in_ms, quiet: = cassandra.max_local_pause_in_ms } }
    quorum: ungated
ceph:
  about: OSDs of Ceph, which ask each other, and are copied elsewhere ten minutes after they went down
  version: "18.2.7"
  sources:
    - https://github.com/ceph/ceph/blob/v18.2.7/src/osd/OSD.cc#L5610
    - https://github.com/ceph/ceph/blob/v18.2.7/src/mon/OSDMonitor.cc#L3290
    - https://docs.ceph.com/en/latest/rados/configuration/mon-osd-interaction/
  noticed: 28s
  documented: "osd_heartbeat_grace 20 s, and two reporters, each of which reports every 5 s"
  decides:
    - what: "an OSD is asked by ten others, or by all if there are fewer"
      lines: [https://github.com/ceph/ceph/blob/v18.2.7/src/osd/OSD.cc#L5610]
    - what: "they ask every 0.5 s to 5.9 s, and report it when a question was not answered for 20 s"
      lines: [https://github.com/ceph/ceph/blob/v18.2.7/src/osd/OSD.cc#L6109, https://github.com/ceph/ceph/blob/v18.2.7/src/osd/OSD.cc#L6199]
    - what: "reports leave every 5 s, and two make it down"
      lines: [https://github.com/ceph/ceph/blob/v18.2.7/src/osd/OSD.cc#L6389, https://github.com/ceph/ceph/blob/v18.2.7/src/mon/OSDMonitor.cc#L3290]
    - what: "a refused connection is reported at once, and one such report is enough"
      lines: [https://github.com/ceph/ceph/blob/v18.2.7/src/osd/OSD.cc#L6710, https://github.com/ceph/ceph/blob/v18.2.7/src/mon/OSDMonitor.cc#L3398]
    - what: "it is out, and its data are copied, 600 s after it went down"
      lines: [https://github.com/ceph/ceph/blob/v18.2.7/src/common/options/mon.yaml.in#L934]
  missing: ["that each of more than eleven OSDs is asked by ten others", "that both reporters must be on different hosts", "that an OSD which often failed is given more time", "that none is marked down while less than 30 % are up", "that I/O to an OSD blocks until it is marked down"]
  parameters:
    osd_heartbeat_grace: { is: 20s, unit: s, or: [grace] }
    osd_heartbeat_interval: { is: 6s, unit: s, or: [interval] }
    osd_mon_report_interval: { is: 5s, unit: s, or: [reportInterval] }
    mon_osd_min_down_reporters: { is: "2" }
    mon_osd_down_out_interval: { is: 600s, unit: s, or: [downOutInterval] }
  protocol:
    detector:
      kind: connections
      verdict: suspected
      after: 0ms..1s
      silence:
        kind: probe
        heartbeat: = 0.45 * osd_heartbeat_interval + 500ms
        pace: after-answer
        timeout: = osd_heartbeat_grace
        misses: 1
        check: 1s
        confirm: = mon_osd_down_out_interval
        watch: { kind: full-mesh, accusers: = mon_osd_min_down_reporters, votes: { valid: = 2 * mon_osd_down_out_interval, every: = mon_osd_down_out_interval, waits: = 0ms .. osd_mon_report_interval } }
    suspicion: { healing: by-heartbeat }
    quorum: ungated
    members: { declaredFailed: step-down, patience: { times: 5, within: 10m } }
    recovery: { brakes: { alive: 75%, notWhole: rack } }
consul:
  about: agents of Consul, which ask each other in turn (memberlist, in a local network)
  version: memberlist 0.6.0
  sources:
    - https://github.com/hashicorp/memberlist/blob/v0.6.0/config.go#L312
    - https://github.com/hashicorp/memberlist/blob/v0.6.0/suspicion.go#L85
  documented: "no bound: a member is asked at random times, and then suspected for 4 s to 24 s among ten"
  decides:
    - what: "each member asks one other every second, in a shuffled order"
      lines: [https://github.com/hashicorp/memberlist/blob/v0.6.0/state.go#L232]
    - what: "three helpers ask as well after 500 ms"
      lines: [https://github.com/hashicorp/memberlist/blob/v0.6.0/config.go#L312]
    - what: "a suspicion lasts 4 s among ten, and up to six times that without others that say the same"
      lines: [https://github.com/hashicorp/memberlist/blob/v0.6.0/suspicion.go#L85]
  missing: ["that a failed server is removed from the quorum of servers", "that each side of a network partition has its own view: the run shows that of the node called coordinator"]
  parameters:
    gossip_lan.probe_interval: { is: 1s, unit: s, or: [probeInterval] }
    gossip_lan.probe_timeout: { is: 500ms, unit: s, or: [probeTimeout] }
    gossip_lan.suspicion_mult: { is: "4", or: [suspicionMult] }
    gossip_lan.gossip_interval: { is: 200ms, unit: s, or: [gossipInterval] }
    gossip_lan.gossip_nodes: { is: "3", or: [gossipNodes] }
  protocol:
    detector:
      kind: swim
      heartbeat: = gossip_lan.probe_interval
      timeout: = gossip_lan.probe_timeout
      helpers: 3
      suspicion: = gossip_lan.suspicion_mult
      lifeguard: { health: 8, longest: 6 }
      gossip: = gossip_lan.gossip_interval
      fanOut: = gossip_lan.gossip_nodes
      sync: 30s
    suspicion: { healing: by-heartbeat }
    quorum: ungated
    members: { declaredFailed: refute }
elasticsearch:
  about: data nodes of Elasticsearch, which the master checks
  version: "9.1.0"
  sources:
    - https://github.com/elastic/elasticsearch/blob/v9.1.0/server/src/main/java/org/elasticsearch/cluster/coordination/FollowersChecker.java#L71
    - https://www.elastic.co/guide/en/elasticsearch/reference/current/modules-discovery-settings.html
  noticed: 33s
  documented: "follower_check: 3 checks with a timeout of 10 s each, 1 s after the one before"
  decides:
    - what: "a node is asked again 1 s after its answer, or after the time for it"
      lines: [https://github.com/elastic/elasticsearch/blob/v9.1.0/server/src/main/java/org/elasticsearch/cluster/coordination/FollowersChecker.java#L323]
    - what: "three times 10 s without an answer, and it is removed"
      lines: [https://github.com/elastic/elasticsearch/blob/v9.1.0/server/src/main/java/org/elasticsearch/cluster/coordination/FollowersChecker.java#L346]
    - what: "a closed connection removes it at once"
      lines: [https://github.com/elastic/elasticsearch/blob/v9.1.0/server/src/main/java/org/elasticsearch/cluster/coordination/FollowersChecker.java#L262]
    - what: "its copies are made anew a minute after it was removed"
      lines: [https://github.com/elastic/elasticsearch/blob/v9.1.0/server/src/main/java/org/elasticsearch/cluster/routing/UnassignedInfo.java#L84]
  missing: ["the election of another master"]
  parameters:
    cluster.fault_detection.follower_check.interval: { is: 1s, unit: ms, or: [interval] }
    cluster.fault_detection.follower_check.timeout: { is: 10s, unit: ms, or: [timeout] }
    cluster.fault_detection.follower_check.retry_count: { is: "3", or: [retryCount] }
  protocol:
    detector:
      kind: connections
      verdict: suspected
      silence: { kind: probe, heartbeat: = cluster.fault_detection.follower_check.interval, pace: after-answer, timeout: = cluster.fault_detection.follower_check.timeout, misses: = cluster.fault_detection.follower_check.retry_count, confirm: 60s }
    suspicion: { healing: by-heartbeat }
    members: { noQuorum: { reaction: refuse-writes, silence: = cluster.fault_detection.follower_check.retry_count * cluster.fault_detection.follower_check.timeout + 2s } }
    recovery: { brakes: { perNode: 2 } }
etcd:
  about: members of etcd, which elect a leader
  version: "3.6.14"
  sources:
    - https://github.com/etcd-io/raft/blob/v3.6.0/raft.go#L2045
    - https://github.com/etcd-io/etcd/blob/v3.6.14/server/embed/config.go#L1270
    - https://etcd.io/docs/latest/tuning
  noticed: 1900ms
  documented: "election timeout 1000 ms: a follower stands after 10 to 19 ticks of 100 ms, the first of which has begun"
  decides:
    - what: "a follower stands for election after 10 to 19 whole ticks without its leader, drawn by chance"
      lines: [https://github.com/etcd-io/raft/blob/v3.6.0/raft.go#L2045]
    - what: "a member that heard its leader less than 10 ticks ago does not answer a candidate"
      lines: [https://github.com/etcd-io/raft/blob/v3.6.0/raft.go#L1095]
    - what: "a leader looks every 10 ticks for a majority, and else steps down"
      lines: [https://github.com/etcd-io/raft/blob/v3.6.0/raft.go#L862]
    - what: "a tick is a heartbeat interval, and the rest of the division is left out"
      lines: [https://github.com/etcd-io/etcd/blob/v3.6.14/server/embed/config.go#L1498]
  missing: ["that no write succeeds during an election: here members that hear a majority continue to answer", "that serializable reads succeed without a quorum"]
  parameters:
    heartbeat-interval: { is: 100ms, unit: ms }
    election-timeout: { is: 1s, unit: ms }
  protocol:
    leadership: { kind: election, heartbeat: = heartbeat-interval, timeout: = election-timeout // heartbeat-interval * heartbeat-interval .. 2 * election-timeout // heartbeat-interval * heartbeat-interval, preVote: true, loyalty: = election-timeout, resign: = 1.5 * election-timeout, tick: = heartbeat-interval }
  withClients: { noQuorum: { reaction: refuse-all, heartbeat: = election-timeout / 2, silence: = 1.5 * election-timeout } }
hazelcast:
  about: members of Hazelcast, which the oldest of them removes
  version: "5.5.0"
  sources:
    - https://github.com/hazelcast/hazelcast/blob/v5.5.0/hazelcast/src/main/java/com/hazelcast/internal/cluster/impl/ClusterHeartbeatManager.java#L211
    - https://github.com/hazelcast/hazelcast/blob/v5.5.0/hazelcast/src/main/java/com/hazelcast/spi/properties/ClusterProperty.java#L483
    - https://docs.hazelcast.com/hazelcast/latest/clusters/deadline-detector
  noticed: 65s
  documented: "hazelcast.max.no.heartbeat.seconds 60, and a heartbeat every 5 s"
  decides:
    - what: "members send heartbeats every 5 s, and look at the same time"
      lines: [https://github.com/hazelcast/hazelcast/blob/v5.5.0/hazelcast/src/main/java/com/hazelcast/internal/cluster/impl/ClusterHeartbeatManager.java#L211]
    - what: "a member is suspected when its last heartbeat is 60 s old"
      lines: [https://github.com/hazelcast/hazelcast/blob/v5.5.0/hazelcast/src/main/java/com/hazelcast/internal/cluster/fd/DeadlineClusterFailureDetector.java#L43]
    - what: "a closed connection is opened anew, and the fourth failure, each 100 ms after the one before, makes it suspected"
      lines: [https://github.com/hazelcast/hazelcast/blob/v5.5.0/hazelcast/src/main/java/com/hazelcast/internal/server/tcp/TcpServerConnectionErrorHandler.java#L42]
    - what: "after a pause of its own of 30 s a member counts all others as heard"
      lines: [https://github.com/hazelcast/hazelcast/blob/v5.5.0/hazelcast/src/main/java/com/hazelcast/internal/cluster/impl/ClusterHeartbeatManager.java#L448]
  missing: ["that the loss of the oldest member takes longer: the next one first claims its role, and waits up to 120 s for all others to agree (hazelcast.mastership.claim.timeout.seconds)", "that each side of a network partition has its own view: the run shows that of the node called coordinator"]
  parameters:
    hazelcast.heartbeat.interval.seconds: { is: 5s, unit: s, or: [heartbeatInterval] }
    hazelcast.max.no.heartbeat.seconds: { is: 60s, unit: s, or: [maxNoHeartbeat] }
  protocol:
    detector:
      kind: connections
      after: 300ms..700ms
      silence: { kind: heartbeat-timeout, heartbeat: = hazelcast.heartbeat.interval.seconds, suspect: = hazelcast.max.no.heartbeat.seconds, failure: = hazelcast.max.no.heartbeat.seconds, check: = hazelcast.heartbeat.interval.seconds }
    suspicion: { ownPause: { longer: = hazelcast.max.no.heartbeat.seconds / 2, quiet: = hazelcast.max.no.heartbeat.seconds } }
    quorum: ungated
    members: { noQuorum: { reaction: refute, heartbeat: = hazelcast.heartbeat.interval.seconds, silence: = hazelcast.max.no.heartbeat.seconds }, returns: by-merging }
    recovery: { brakes: { perNode: 10 } }
hdfs:
  about: DataNodes of HDFS, whose blocks are copied when they are dead
  version: "3.4.3"
  sources:
    - https://github.com/apache/hadoop/blob/rel/release-3.4.3/hadoop-hdfs-project/hadoop-hdfs/src/main/java/org/apache/hadoop/hdfs/server/blockmanagement/DatanodeManager.java#L309
    - https://github.com/apache/hadoop/blob/rel/release-3.4.3/hadoop-hdfs-project/hadoop-hdfs/src/main/java/org/apache/hadoop/hdfs/server/blockmanagement/HeartbeatManager.java#L541
  noticed: 930s
  documented: "2 · recheck 300 s + 10 · heartbeat 3 s = 630 s, and they are looked for every 300 s"
  decides:
    - what: "a DataNode is dead when its last heartbeat is older than 2 · 300 s + 10 · 3 s"
      lines: [https://github.com/apache/hadoop/blob/rel/release-3.4.3/hadoop-hdfs-project/hadoop-hdfs/src/main/java/org/apache/hadoop/hdfs/server/blockmanagement/DatanodeManager.java#L309]
    - what: "the NameNode looks every 300 s"
      lines: [https://github.com/apache/hadoop/blob/rel/release-3.4.3/hadoop-hdfs-project/hadoop-hdfs/src/main/java/org/apache/hadoop/hdfs/server/blockmanagement/HeartbeatManager.java#L541]
    - what: "with dfs.namenode.avoid.write.stale.datanode it looks every 30 s"
      lines: [https://github.com/apache/hadoop/blob/rel/release-3.4.3/hadoop-hdfs-project/hadoop-hdfs/src/main/java/org/apache/hadoop/hdfs/server/blockmanagement/HeartbeatManager.java#L104]
  missing: ["that a node is avoided when it is stale", "how many blocks are copied at once"]
  parameters:
    dfs.namenode.heartbeat.recheck-interval: { is: 300s, unit: ms, or: [recheckInterval] }
    dfs.heartbeat.interval: { is: 3s, unit: s, or: [heartbeatInterval] }
    dfs.namenode.avoid.write.stale.datanode: { is: "false" }
    dfs.namenode.stale.datanode.interval: { is: 30s, unit: ms, or: [staleInterval] }
  protocol:
    detector: { kind: heartbeat-timeout, heartbeat: = dfs.heartbeat.interval, suspect: = 2 * dfs.namenode.heartbeat.recheck-interval + 10 * dfs.heartbeat.interval, failure: = 2 * dfs.namenode.heartbeat.recheck-interval + 10 * dfs.heartbeat.interval, check: = dfs.namenode.heartbeat.recheck-interval at most dfs.namenode.stale.datanode.interval if dfs.namenode.avoid.write.stale.datanode }
    suspicion: { healing: by-heartbeat }
    quorum: ungated
kafka-brokers:
  about: brokers of Apache Kafka, which the controller fences when their lease is over
  version: "4.0.0"
  sources:
    - https://github.com/apache/kafka/blob/4.0.0/metadata/src/main/java/org/apache/kafka/controller/QuorumController.java#L1659
    - https://github.com/apache/kafka/blob/4.0.0/server/src/main/java/org/apache/kafka/server/config/KRaftConfigs.java#L45
  noticed: 10125ms
  documented: "broker.session.timeout.ms 9000, and the controller looks every eighth of it"
  decides:
    - what: "a session is over when the last heartbeat is older than the time-out"
      lines: [https://github.com/apache/kafka/blob/4.0.0/metadata/src/main/java/org/apache/kafka/controller/BrokerHeartbeatTracker.java#L131]
    - what: "the controller looks every eighth of that"
      lines: [https://github.com/apache/kafka/blob/4.0.0/metadata/src/main/java/org/apache/kafka/controller/QuorumController.java#L1659]
    - what: "the time-out is 9 s, and the next heartbeat is sent 2 s after the answer to the last one"
      lines: [https://github.com/apache/kafka/blob/4.0.0/server/src/main/java/org/apache/kafka/server/config/KRaftConfigs.java#L45]
  missing: ["that other replicas lead, unless recovery.strategy is failover", "that lost replicas are not rebuilt: buckets.rebuildAfter decides that", "the failover of the controller"]
  parameters:
    broker.session.timeout.ms: { is: 9s, unit: ms, or: [sessionTimeout] }
    broker.heartbeat.interval.ms: { is: 2s, unit: ms, or: [heartbeatInterval] }
  protocol:
    detector: { kind: heartbeat-timeout, heartbeat: = broker.heartbeat.interval.ms, suspect: = broker.session.timeout.ms, failure: = broker.session.timeout.ms, check: = broker.session.timeout.ms / 8 }
    suspicion: { healing: by-heartbeat }
    quorum: ungated
kubernetes:
  about: nodes of Kubernetes, whose pods are moved five minutes after they became unreachable
  version: "1.32 and later"
  sources:
    - https://kubernetes.io/docs/concepts/architecture/nodes/
    - https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/nodelifecycle/config/v1alpha1/defaults.go
    - https://github.com/kubernetes/kubernetes/blob/v1.28.0/pkg/controller/nodelifecycle/node_lifecycle_controller.go#L1104
  noticed: 55s
  documented: "node-monitor-grace-period 50 s (40 s in older versions), looked at every 5 s"
  decides:
    - what: "the controller looks every 5 s"
      lines: [https://github.com/kubernetes/kubernetes/blob/032a4d93fac543e639a783003a54180ff2fec941/pkg/controller/nodelifecycle/config/v1alpha1/defaults.go#L52]
    - what: "a node is unreachable when 50 s have passed since it saw that the lease was renewed"
      lines: [https://github.com/kubernetes/kubernetes/blob/032a4d93fac543e639a783003a54180ff2fec941/pkg/controller/nodelifecycle/config/v1alpha1/defaults.go#L46]
    - what: "pods are deleted 300 s after that"
      lines: [https://github.com/kubernetes/kubernetes/blob/012b085ac870d359131f4251213bf2fff1d15aa0/plugin/pkg/admission/defaulttolerationseconds/admission.go#L36]
    - what: "a kubelet renews its lease every quarter of 40 s"
      lines: [https://kubernetes.io/docs/concepts/architecture/nodes/]
  missing: ["that fewer pods are moved, or none, when 55 % of a zone are unreachable", "that pods of a node that is cut off run on"]
  parameters:
    node-monitor-grace-period: { is: 50s, unit: s }
    nodeLeaseDurationSeconds: { is: 40s, unit: s }
    node-monitor-period: { is: 5s, unit: s }
    tolerationSeconds: { is: 300s, unit: s }
  protocol:
    detector: { kind: heartbeat-timeout, heartbeat: = nodeLeaseDurationSeconds / 4, suspect: = node-monitor-grace-period, failure: = node-monitor-grace-period + tolerationSeconds, check: = node-monitor-period }
    suspicion: { healing: by-heartbeat }
    quorum: ungated
    recovery: { brakes: { rate: 6/m } }
mongodb:
  about: a replica set of MongoDB, which elects a primary
  version: "8.0.32"
  sources:
    - https://github.com/mongodb/mongo/blob/r8.0.32/src/mongo/db/repl/replication_coordinator_impl_heartbeat.cpp#L1291
    - https://github.com/mongodb/mongo/blob/r8.0.32/src/mongo/db/repl/oplog_fetcher.cpp#L154
    - https://www.mongodb.com/docs/manual/core/replica-set-elections/
  noticed: 11500ms
  documented: "electionTimeoutMillis 10000, and up to 15 % more by chance"
  decides:
    - what: "a secondary stands for election after the time-out and up to 15 % more by chance"
      lines: [https://github.com/mongodb/mongo/blob/r8.0.32/src/mongo/db/repl/replication_coordinator_impl_heartbeat.cpp#L1291]
    - what: "each batch of the oplog is a sign of life, and an empty one comes after half of the time-out at the latest"
      lines: [https://github.com/mongodb/mongo/blob/r8.0.32/src/mongo/db/repl/oplog_fetcher.cpp#L154]
    - what: "a primary steps down when it has had no news of a majority for the time-out"
      lines: [https://github.com/mongodb/mongo/blob/r8.0.32/src/mongo/db/repl/topology_coordinator.cpp#L1361]
  missing: ["that no write succeeds during an election: here members that hear a majority continue to answer", "that a new primary first catches up", "that elections come up to 2 s later while clients write, since each write is a sign of life"]
  parameters:
    electionTimeoutMillis: { is: 10s, unit: ms, or: [electionTimeout] }
    heartbeatIntervalMillis: { is: 2s, unit: ms, or: [heartbeatInterval] }
  protocol:
    leadership: { kind: election, heartbeat: = electionTimeoutMillis / 2 at most heartbeatIntervalMillis, timeout: = electionTimeoutMillis .. 1.15 * electionTimeoutMillis, preVote: true, resign: = electionTimeoutMillis }
  withClients: { noQuorum: { reaction: refuse-writes, heartbeat: = electionTimeoutMillis / 2 at most heartbeatIntervalMillis, silence: = electionTimeoutMillis } }
orleans:
  about: silos of Orleans, which ask each other and vote on who is dead
  version: "10.2.2"
  sources:
    - https://github.com/dotnet/orleans/blob/v10.2.2/src/Orleans.Runtime/MembershipService/SiloHealthMonitor.cs#L192
    - https://github.com/dotnet/orleans/blob/v10.2.2/src/Orleans.Core/Configuration/Options/ClusterMembershipOptions.cs#L14
  noticed: 25s
  documented: "a probe every 5 s, each with a timeout of 5 s; 3 missed ones make a vote, and 2 votes a death"
  decides:
    - what: "a silo is asked every 5 s, and has 5 s to answer"
      lines: [https://github.com/dotnet/orleans/blob/v10.2.2/src/Orleans.Runtime/MembershipService/SiloHealthMonitor.cs#L170, https://github.com/dotnet/orleans/blob/v10.2.2/src/Orleans.Core/Configuration/Options/ClusterMembershipOptions.cs#L14]
    - what: "the third question goes by way of another silo, with twice the time"
      lines: [https://github.com/dotnet/orleans/blob/v10.2.2/src/Orleans.Runtime/MembershipService/SiloHealthMonitor.cs#L193, https://github.com/dotnet/orleans/blob/v10.2.2/src/Orleans.Runtime/MembershipService/SiloHealthMonitor.cs#L244]
    - what: "if that one gets no answer, both votes are there"
      lines: [https://github.com/dotnet/orleans/blob/v10.2.2/src/Orleans.Runtime/MembershipService/MembershipTableManager.cs#L878]
  missing: ["that each of more than eleven silos is asked by ten others", "that the answer of the other silo often comes too late, and another one is asked", "that a silo which is ill itself waits longer"]
  parameters:
    ProbeTimeout: { is: 5s, unit: s }
    NumMissedProbesLimit: { is: "3" }
    NumVotesForDeathDeclaration: { is: "2" }
    DeathVoteExpirationTimeout: { is: 2m, unit: s }
  protocol:
    detector:
      kind: probe
      heartbeat: = ProbeTimeout
      timeout: = ProbeTimeout
      misses: = NumMissedProbesLimit
      closed: refused
      secondOpinion: true
      watch: { kind: full-mesh, accusers: = NumVotesForDeathDeclaration, votes: { valid: = DeathVoteExpirationTimeout, every: = ProbeTimeout, clock: watcher } }
    quorum: ungated
    members: { declaredFailed: exit, returns: as-new, restart: 10s }
patroni:
  about: PostgreSQL with Patroni, whose leader holds a lock in a store
  version: "4.1.4"
  sources:
    - https://github.com/patroni/patroni/blob/v4.1.4/patroni/dcs/etcd3.py#L571
    - https://github.com/patroni/patroni/blob/v4.1.4/patroni/config.py#L305
    - https://patroni.readthedocs.io/en/latest/dynamic_configuration.html
  noticed: 30s
  documented: "ttl 30, the time before the automatic failover begins"
  decides:
    - what: "the leader renews its lease once in each loop"
      lines: [https://github.com/patroni/patroni/blob/v4.1.4/patroni/dcs/etcd3.py#L818]
    - what: "the others watch its key, and act as soon as it is gone"
      lines: [https://github.com/patroni/patroni/blob/v4.1.4/patroni/dcs/etcd3.py#L572]
    - what: "loop_wait and retry_timeout are made smaller if they do not fit into ttl"
      lines: [https://github.com/patroni/patroni/blob/v4.1.4/patroni/config.py#L305]
  missing: ["that a replica takes 1 s to 1.5 s until it accepts writes", "that PostgreSQL is restarted for up to 300 s if only that has failed", "that only the holder of the lock accepts writes: here every member answers its clients"]
  parameters:
    ttl: { is: 30s, unit: s }
    loop_wait: { is: 10s, unit: s }
    retry_timeout: { is: 10s, unit: s }
  protocol:
    leadership: { kind: lease, lasts: = ttl at least 20s, renew: = ttl - 2 * retry_timeout at least 1s at most loop_wait, ask: 500ms, valid: = loop_wait + retry_timeout at most ttl - retry_timeout at least 10s }
pekko:
  about: Apache Pekko Cluster with its split-brain resolver, which keeps the majority
  version: "1.7.0"
  sources:
    - https://github.com/apache/pekko/blob/v1.7.0/cluster/src/main/resources/reference.conf#L192
    - https://github.com/apache/pekko/blob/v1.7.0/remote/src/main/scala/org/apache/pekko/remote/PhiAccrualFailureDetector.scala#L196
  noticed: 5562ms
  documented: "around 5.5 seconds with default settings"
  decides:
    - what: "a member asks the others every second"
      lines: [https://github.com/apache/pekko/blob/v1.7.0/cluster/src/main/resources/reference.conf#L192, https://github.com/apache/pekko/blob/v1.7.0/cluster/src/main/scala/org/apache/pekko/cluster/ClusterHeartbeat.scala#L363]
    - what: "phi 8 is reached 4.52 s after the last answer"
      lines: [https://github.com/apache/pekko/blob/v1.7.0/remote/src/main/scala/org/apache/pekko/remote/PhiAccrualFailureDetector.scala#L196]
    - what: "it is looked at every second"
      lines: [https://github.com/apache/pekko/blob/v1.7.0/cluster/src/main/scala/org/apache/pekko/cluster/ClusterDaemon.scala#L1540]
  missing: ["that each of more than ten members is watched by nine others"]
  parameters:
    heartbeat-interval: { is: 1s, unit: ms }
    threshold: { is: "8" }
    min-std-deviation: { is: 100ms, unit: ms }
    acceptable-heartbeat-pause: { is: 3s, unit: ms }
    stable-after: { is: 20s, unit: ms }
  protocol:
    detector: { kind: phi-accrual, heartbeat: = heartbeat-interval, threshold: = threshold, window: 1000, deviation: = min-std-deviation, pause: = acceptable-heartbeat-pause, confirm: = stable-after, check: 1s, watch: full-mesh }
    members: { noQuorum: { reaction: exit, silence: = 5s + stable-after }, returns: as-new, restart: 10m }
    leadership: { kind: fixed, placement: with-majority }
rabbitmq:
  about: nodes of RabbitMQ, which tick each other as all nodes of Erlang do
  version: "4.2.9"
  sources:
    - https://github.com/erlang/otp/blob/OTP-27.3.4.1/lib/kernel/src/dist_util.erl#L1157
    - https://github.com/rabbitmq/rabbitmq-server/blob/v4.2.9/deps/rabbit/priv/schema/rabbit.schema#L2195
    - https://www.rabbitmq.com/docs/nettick
  noticed: 75s
  documented: "net_ticktime 60 s, and up to a quarter more"
  decides:
    - what: "a node looks at each connection every quarter of the tick time"
      lines: [https://github.com/erlang/otp/blob/OTP-27.3.4.1/lib/kernel/src/net_kernel.erl#L1006]
    - what: "four looks without a byte, and the other is down; a pause of its own counts as one look"
      lines: [https://github.com/erlang/otp/blob/OTP-27.3.4.1/lib/kernel/src/dist_util.erl#L1157]
    - what: "the tick time is 60 s by default"
      lines: [https://github.com/rabbitmq/rabbitmq-server/blob/v4.2.9/deps/rabbit/docs/rabbitmq.conf.example#L874]
  missing: ["quorum queues, whose leaders are elected", "that each side of a network partition has its own view: the run shows that of the node called coordinator"]
  parameters:
    net_ticktime: { is: 60s, unit: s }
    net_tickintensity: { is: "4" }
  protocol:
    detector:
      kind: connections
      silence: { kind: session, heartbeat: = net_ticktime / net_tickintensity, timeout: = net_ticktime, tick: = net_ticktime / net_tickintensity, watch: full-mesh }
    suspicion: { healing: by-heartbeat }
    quorum: ungated
redis-sentinel:
  about: masters of Redis, which sentinels ask each second; the partitions are the sentinels as well
  version: "7.4.1"
  sources:
    - https://github.com/redis/redis/blob/7.4.1/src/sentinel.c#L4519
    - https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/
  noticed: 31250ms
  documented: "down-after-milliseconds 30000, from the first PING without an answer on"
  decides:
    - what: "a master is asked each second, or as often as the time-out if that is shorter"
      lines: [https://github.com/redis/redis/blob/7.4.1/src/sentinel.c#L3134]
    - what: "it is down when the first question without an answer is older than the time-out"
      lines: [https://github.com/redis/redis/blob/7.4.1/src/sentinel.c#L4519]
    - what: "after the end of a connection it is asked at once"
      lines: [https://github.com/redis/redis/blob/7.4.1/src/sentinel.c#L2428]
    - what: "all that is looked at every 52 ms to 100 ms"
      lines: [https://github.com/redis/redis/blob/7.4.1/src/sentinel.c#L5462]
    - what: "a sentinel that finds it down asks the others at once, and sees at its next look whether a quorum agrees"
      lines: [https://github.com/redis/redis/blob/7.4.1/src/sentinel.c#L4693, https://github.com/redis/redis/blob/7.4.1/src/sentinel.c#L4595]
  missing: ["that sentinels have nodes of their own", "that a failed attempt is repeated only after twice failover-timeout"]
  parameters:
    down-after-milliseconds: { is: 30s, unit: ms, or: [downAfter] }
    quorum: { is: "2", or: [monitor] }
  protocol:
    detector:
      kind: probe
      heartbeat: = down-after-milliseconds at most 1s
      pace: after-answer
      timeout: = down-after-milliseconds
      misses: 1
      check: 76ms
      closed: asked
      watch: { kind: full-mesh, accusers: = quorum, votes: { valid: 5s, every: 1s, waits: 52ms..100ms } }
    suspicion: { healing: by-heartbeat, ownPause: { longer: 2s, quiet: 30s } }
    quorum: strict-majority
    leadership: { kind: fixed, placement: with-majority }
    recovery: { agreement: majority, requeueEscalated: true }
redis-cluster:
  about: masters of Redis Cluster, of which most have to miss another before a replica takes over
  version: "7.4.1"
  sources:
    - https://github.com/redis/redis/blob/7.4.1/src/cluster_legacy.c#L4646
    - https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/
  noticed: 22500ms
  documented: "cluster-node-timeout 15 s: a node is asked again after half of it, has all of it to answer, and has failed when a majority said so within twice that"
  decides:
    - what: "a node is asked when its last answer is older than half of the time-out"
      lines: [https://github.com/redis/redis/blob/7.4.1/src/cluster_legacy.c#L4728]
    - what: "each second one more is asked, the one of five random nodes whose answer is oldest"
      lines: [https://github.com/redis/redis/blob/7.4.1/src/cluster_legacy.c#L4646]
    - what: "it has failed when a majority of the masters has missed its answer for the whole time-out"
      lines: [https://github.com/redis/redis/blob/7.4.1/src/cluster_legacy.c#L4760, https://github.com/redis/redis/blob/7.4.1/src/cluster_legacy.c#L1858]
    - what: "masters tell each other whom they miss with the questions and answers that go to and fro anyway"
      lines: [https://github.com/redis/redis/blob/7.4.1/src/cluster_legacy.c#L3608]
  missing: ["that members learn from others when a node last answered", "that the replica which takes over is elected, 0.5 s to 1.1 s later: recovery.strategy can say it"]
  parameters:
    cluster-node-timeout: { is: 15s, unit: ms, or: [nodeTimeout] }
  protocol:
    detector:
      kind: probe
      heartbeat: = cluster-node-timeout / 2
      pace: after-answer
      timeout: = cluster-node-timeout
      misses: 1
      check: 100ms
      watch: { kind: majority, votes: { valid: = 2 * cluster-node-timeout, way: with-questions } }
      sampling: { every: 1s, among: 5, replicas: 1 }
    suspicion: { healing: by-heartbeat }
    members: { noQuorum: { reaction: refuse-all, silence: = cluster-node-timeout }, returns: { kind: on-probation, well: = cluster-node-timeout at most 5s at least 500ms } }
    leadership: { kind: fixed, placement: with-majority }
zookeeper-sessions:
  about: clients of Apache ZooKeeper, whose sessions end when they are silent
  version: "3.9.5"
  sources:
    - https://github.com/apache/zookeeper/blob/release-3.9.5/zookeeper-server/src/main/java/org/apache/zookeeper/server/ExpiryQueue.java#L53
    - https://github.com/apache/zookeeper/blob/release-3.9.5/zookeeper-server/src/main/java/org/apache/zookeeper/ClientCnxn.java#L1263
  noticed: 12500ms
  documented: "the time-out that the client asks for, from 2 to 20 ticks, rounded up to a tick"
  decides:
    - what: "an idle client gives a sign of life after a third of its time-out, after 10 s at the latest"
      lines: [https://github.com/apache/zookeeper/blob/release-3.9.5/zookeeper-server/src/main/java/org/apache/zookeeper/ClientCnxn.java#L422, https://github.com/apache/zookeeper/blob/release-3.9.5/zookeeper-server/src/main/java/org/apache/zookeeper/ClientCnxn.java#L1263]
    - what: "a session ends with a tick of the leader"
      lines: [https://github.com/apache/zookeeper/blob/release-3.9.5/zookeeper-server/src/main/java/org/apache/zookeeper/server/ExpiryQueue.java#L54]
    - what: "the server grants a timeout between minSessionTimeout and maxSessionTimeout, by default 2 and 20 ticks"
      lines: [https://github.com/apache/zookeeper/blob/release-3.9.5/zookeeper-server/src/main/java/org/apache/zookeeper/server/ZooKeeperServer.java#L1394]
    - what: "followers tell the leader of their clients every half tick"
      lines: [https://github.com/apache/zookeeper/blob/release-3.9.5/zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Leader.java#L778]
  missing: ["that the leader hears of its own clients at once"]
  parameters:
    sessionTimeout: { is: 10s, unit: ms }
    tickTime: { is: 2s, unit: ms }
    minSessionTimeout: { is: 2 * tickTime, unit: ms }
    maxSessionTimeout: { is: 20 * tickTime, unit: ms }
  protocol:
    detector: { kind: session, heartbeat: = sessionTimeout / 3 at least minSessionTimeout / 3 at most maxSessionTimeout / 3 at most 10s, timeout: = sessionTimeout at least minSessionTimeout at most maxSessionTimeout, tick: = tickTime, relay: = tickTime / 2 }
    suspicion: { healing: by-heartbeat }
    quorum: ungated
