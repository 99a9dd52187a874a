apiVersion: faultline/v2
name: zookeeper
programs:
  zk: { service: zookeeper, replicas: 3 }
  writer:
    main: ../../../../../docs/examples/applications/zookeeper/Writer.java
    libraries: ["org.apache.zookeeper:zookeeper:3.10.0"]
    arguments: ["zk1:2181,zk2:2181,zk3:2181"]
    starts: 0s
  reader:
    like: writer
    main: ../../../../../docs/examples/applications/zookeeper/Reader.java
    arguments: ["zk1:2181", "zk2:2181", "zk3:2181"]
    starts: 35s
topology: { network: { latency: 1ms } }
phases: { warmup: 2s, chaos: 15s, quiet: 25s }
faults: [{ at: 5s, for: 3s, crash: { nodes: [zk1, zk2, zk3] } }]
expect:
  always: [no-acknowledged-write-lost]
  eventually: [{ programs-up: { within: 20s } }]
