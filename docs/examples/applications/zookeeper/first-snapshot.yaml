apiVersion: faultline/v2
name: zookeeper-first-snapshot
about: three ZooKeeper servers lose power at random soon after their first start; can each of them restart?
params: { release: 3.9.6 }
programs:
  libraries:
    - org.slf4j:slf4j-simple:2.0.20
    - org.apache.zookeeper:zookeeper:$release
    - io.dropwizard.metrics:metrics-core:4.2.40
    - org.xerial.snappy:snappy-java:1.1.10.13
  zk1:
    main: org.apache.zookeeper.server.quorum.QuorumPeerMain
    arguments: [zoo.cfg]
    properties: { org.slf4j.simpleLogger.defaultLogLevel: error, zookeeper.preAllocSize: 64 }
    files:
      data/myid: 1
      zoo.cfg: |
        tickTime=500
        initLimit=10
        syncLimit=5
        dataDir=/data
        clientPort=2181
        admin.enableServer=false
        server.1=zk1:2888:3888
        server.2=zk2:2888:3888
        server.3=zk3:2888:3888
  zk2: { like: zk1, files: { data/myid: 2 } }
  zk3: { like: zk1, files: { data/myid: 3 } }
  writer:
    main: Writer.java
    arguments: ["zk1:2181,zk2:2181,zk3:2181"]
    properties: { org.slf4j.simpleLogger.defaultLogLevel: "off" }
phases: { warmup: 5s, chaos: 40s, quiet: 30s }
swarm: { faults: 5, nodes: [zk1, zk2, zk3], kinds: [crash] }
expect:
  eventually: [{ programs-up: { within: 20s } }]
