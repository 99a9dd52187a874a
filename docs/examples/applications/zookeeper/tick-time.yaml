# Followers give up on a leader that is silent for syncLimit × tickTime. If that is shorter than a
# pause, they elect a new leader needlessly; if it is long, so is the outage after a crash.
apiVersion: faultline/v2
name: zookeeper-tick-time
about: the leader of three ZooKeeper servers pauses twice, and then its host dies
params: { tickTime: 2000 }
programs:
  libraries:
    - org.apache.zookeeper:zookeeper:3.9.6
    - io.dropwizard.metrics:metrics-core:4.2.40
    - org.xerial.snappy:snappy-java:1.1.10.5
    - org.slf4j:slf4j-simple:2.0.17
  zk1:
    main: org.apache.zookeeper.server.quorum.QuorumPeerMain
    arguments: [zoo.cfg]
    properties:
      org.slf4j.simpleLogger.defaultLogLevel: error
      org.slf4j.simpleLogger.log.org.apache.zookeeper.server.quorum.Leader: info   # prints LEADING after each election
      zookeeper.preAllocSize: 64
    files:
      data/myid: 1
      zoo.cfg: |
        tickTime=$tickTime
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
    starts: 0s
roles: { leader: { listensOn: 2888 } }
phases: { warmup: 5s, chaos: 16s, quiet: 19s }
faults:
  - { at: 1s, for: 1s, pause: { nodes: { role: leader } } }
  - { at: 8s, for: 2s, pause: { nodes: { role: leader } } }
  - { at: 15.9s, crash: { nodes: { role: leader } } }   # its election falls into the quiet phase
thresholds:
  "requests.answered{during:quiet}": [">0"]
