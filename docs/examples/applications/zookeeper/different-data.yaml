apiVersion: faultline/v2
name: zookeeper-different-data
about: three ZooKeeper servers are killed and cut off at random, and their disks are slow; do they end up with the same data?
params: { release: 3.4.10 }
programs:
  libraries:
    - org.slf4j:slf4j-simple:2.0.20
    - org.apache.zookeeper:zookeeper:$release
  zk1:
    main: org.apache.zookeeper.server.quorum.QuorumPeerMain
    arguments: [zoo.cfg]
    properties:
      org.slf4j.simpleLogger.defaultLogLevel: error
      zookeeper.jmx.log4j.disable: true
      zookeeper.preAllocSize: 64
    files:
      data/myid: 1
      zoo.cfg: |
        tickTime=500
        initLimit=10
        syncLimit=5
        dataDir=/data
        clientPort=2181
        server.1=zk1:2888:3888
        server.2=zk2:2888:3888
        server.3=zk3:2888:3888
  zk2: { like: zk1, files: { data/myid: 2 } }
  zk3: { like: zk1, files: { data/myid: 3 } }
  writer1:
    main: Writer.java
    arguments: ["zk1:2181,zk2:2181,zk3:2181"]
    properties: { org.slf4j.simpleLogger.defaultLogLevel: "off" }
  writer2: { like: writer1 }
  writer3: { like: writer1 }
  reader:
    like: writer1
    main: Reader.java
    arguments: ["zk1:2181", "zk2:2181", "zk3:2181"]
    starts: 75s
topology: { network: { latency: 1ms..20ms } }
phases: { warmup: 5s, chaos: 60s, quiet: 35s }
swarm: { faults: 20, nodes: [zk1, zk2, zk3], kinds: [kill, isolation, partial-split, slow-disk] }
expect:
  always: [no-acknowledged-write-lost, linearizable]
  eventually: [{ programs-up: { within: 25s } }]
