# Three unmodified ZooKeeper servers and a client that writes. The leader crashes repeatedly.
apiVersion: faultline/v2
name: zookeeper
programs:
  libraries:
    - org.apache.zookeeper:zookeeper:3.10.0
    - commons-cli:commons-cli:1.11.0
    - io.dropwizard.metrics:metrics-core:4.2.40
    - org.xerial.snappy:snappy-java:1.1.10.13
    - org.slf4j:slf4j-simple:2.0.20
  zk1:
    main: org.apache.zookeeper.server.quorum.QuorumPeerMain
    arguments: [zoo.cfg]
    properties: { org.slf4j.simpleLogger.defaultLogLevel: error }
    files:
      data/myid: 1
      zoo.cfg: |
        tickTime=2000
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
  client:
    main: org.apache.zookeeper.ZooKeeperMain
    arguments: [-server, "zk1:2181,zk2:2181,zk3:2181", create, -s, /entry]
    properties: { org.slf4j.simpleLogger.defaultLogLevel: error }
    restartAfter: 10s
roles: { leader: { listensOn: 2888 } }
phases: { warmup: 10s, chaos: 3m, quiet: 30s }
faults:
  - renewal: { between: exponential(mean=40s), repair: 10s }
    crash: { nodes: { role: leader } }
expect:
  observed: [{ between: 3m..210s, printed: { line: /^Created/ } }]
  eventually: [{ programs-up: { within: 30s } }]
