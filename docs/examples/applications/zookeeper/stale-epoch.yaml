apiVersion: faultline/v2
name: zookeeper-stale-epoch
about: a ZooKeeper server rejoins in a new epoch and is killed while it stores the writes that it missed; can it restart?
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
    properties: { zookeeper.preAllocSize: 64 }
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
phases: { warmup: 5s, chaos: 10s, quiet: 10s }
faults:
  # zk3 is the first leader. Without it, the others begin epoch 2.
  - during: 0s..4s
    kill: { nodes: [zk3] }
  # zk3 has written transactions of epoch 2, but not yet the epoch. Its next fsync, of currentEpoch.tmp, is safe.
  - after: { fsync-started: { node: zk3, file: /log\.2/ } }
    for: 1s
    times: 1
    kill: { nodes: [zk3] }
expect:
  observed: [{ by: zk3, program-started: { start: 3 } }]
  eventually: [{ programs-up: { within: 5s } }]
