apiVersion: faultline/v2
name: zookeeper-standalone
about: a single ZooKeeper server is stopped and cut off at random; does it come back with every write?
params: { release: 3.9.1 }
programs:
  libraries:
    - org.slf4j:slf4j-simple:2.0.20
    - org.apache.zookeeper:zookeeper:$release
    - io.dropwizard.metrics:metrics-core:4.2.40
    - org.xerial.snappy:snappy-java:1.1.10.13
  zk:
    main: org.apache.zookeeper.server.ZooKeeperServerMain
    arguments: [2181, /data, 500]
    restartAfter: 1s
    properties: { zookeeper.admin.enableServer: false, zookeeper.preAllocSize: 64 }
  writer:
    main: Writer.java
    arguments: ["zk:2181"]
    properties: { org.slf4j.simpleLogger.defaultLogLevel: "off" }
  reader: { like: writer, main: Reader.java, starts: 40s }
phases: { warmup: 5s, chaos: 30s, quiet: 20s }
swarm: { faults: 10, nodes: [zk], kinds: [kill, graceful-stop, pause, isolation, slow-disk] }
expect:
  always: [no-acknowledged-write-lost]
  eventually: [{ programs-up: { within: 10s } }]
