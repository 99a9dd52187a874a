apiVersion: faultline/v2
name: zookeeper-batched-writes
about: three ZooKeeper servers store writes in batches while faults strike at random; does each server have every write?
params: { release: 3.9.1 }
programs:
  libraries:
    - org.slf4j:slf4j-simple:2.0.20
    - org.apache.zookeeper:zookeeper:$release
    - io.dropwizard.metrics:metrics-core:4.2.40
    - org.xerial.snappy:snappy-java:1.1.10.13
  zk1:
    main: org.apache.zookeeper.server.quorum.QuorumPeerMain
    arguments: [zoo.cfg]
    properties:
      zookeeper.preAllocSize: 64
      zookeeper.flushDelay: 400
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
  reader:
    like: writer
    main: Reader.java
    arguments: ["zk1:2181", "zk2:2181", "zk3:2181"]
    starts: 75s
roles: { leader: { listensOn: 2888 } }
phases: { warmup: 5s, chaos: 60s, quiet: 35s }
swarm: { faults: 20, nodes: [zk1, zk2, zk3], kinds: [kill, pause, isolation, partial-split, slow-disk] }
expect:
  always: [no-acknowledged-write-lost]
  eventually: [{ programs-up: { within: 25s } }]
