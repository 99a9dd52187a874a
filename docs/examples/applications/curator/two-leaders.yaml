apiVersion: faultline/v2
name: curator-two-leaders
about: three clients compete for Curator's LeaderLatch; after the faults, exactly one must lead
params: { curator: 5.5.0 }
programs:
  libraries:
    - org.slf4j:slf4j-simple:2.0.20
    - org.apache.zookeeper:zookeeper:3.9.6
    - org.apache.curator:curator-recipes:$curator
    - io.dropwizard.metrics:metrics-core:4.2.40
    - org.xerial.snappy:snappy-java:1.1.10.13
  zk1:
    main: org.apache.zookeeper.server.quorum.QuorumPeerMain
    arguments: [zoo.cfg]
    properties: { org.slf4j.simpleLogger.defaultLogLevel: error }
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
  latch1:
    main: Latch.java
    arguments: ["zk1:2181,zk2:2181,zk3:2181"]
    properties: { org.slf4j.simpleLogger.defaultLogLevel: "off" }
  latch2: { like: latch1 }
  latch3: { like: latch1 }
phases: { warmup: 10s, chaos: 90s, quiet: 60s }
swarm: { faults: 12, nodes: [zk1, zk2, zk3, latch1, latch2, latch3], kinds: [kill, isolation, partial-split] }
expect:
  observed:
    - { between: 148s..149s, printed: { line: leads }, count: 1 }
