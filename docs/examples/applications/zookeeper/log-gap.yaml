apiVersion: faultline/v2
name: zookeeper-log-gap
about: a server that has received a snapshot becomes the leader; does it send every write to a late follower?
params: { release: 3.9.6, snapshotSizeFactor: "0.33" }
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
      zookeeper.snapshotSizeFactor: $snapshotSizeFactor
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
        server.4=zk4:2888:3888
        server.5=zk5:2888:3888
  zk2: { like: zk1, files: { data/myid: 2 } }
  zk3: { like: zk1, files: { data/myid: 3 } }
  zk4: { like: zk1, files: { data/myid: 4 } }
  zk5: { like: zk1, files: { data/myid: 5 } }
  writer:
    main: Writer.java
    arguments: ["zk2:2181,zk3:2181"]
    properties: { org.slf4j.simpleLogger.defaultLogLevel: "off" }
  reader:
    like: writer
    main: Reader.java
    arguments: ["zk1:2181", "zk2:2181", "zk3:2181", "zk4:2181", "zk5:2181"]
    starts: 40s
roles: { leader: { listensOn: 2888 } }
phases: { warmup: 5s, chaos: 30s, quiet: 20s }
faults:
  # zk1 is the late follower.
  - during: 0s..26s
    kill: { nodes: [zk1] }
  # The leader zk5 misses writes, and then receives a snapshot. Its log file stays open.
  - during: 1s..15s
    pause: { nodes: [zk5] }
  # zk5 becomes the leader again.
  - during: 21s..29s
    kill: { nodes: [zk4] }
expect:
  always: [no-acknowledged-write-lost]
