apiVersion: faultline/v2
name: curator-semaphore
about: three clients share a Curator semaphore under random faults; does one get it afterwards?
params: { release: 2.10.0 }
programs:
  libraries:
    - org.slf4j:slf4j-simple:2.0.20
    - org.apache.zookeeper:zookeeper:3.4.12
    - org.apache.curator:curator-recipes:$release
  zk:
    main: org.apache.zookeeper.server.ZooKeeperServerMain
    arguments: [2181, /data, 500]
    libraries: # a server before 3.9.4 may not restart after a kill, whatever Curator does
      - org.slf4j:slf4j-simple:2.0.20
      - org.apache.zookeeper:zookeeper:3.9.6
      - io.dropwizard.metrics:metrics-core:4.2.40
      - org.xerial.snappy:snappy-java:1.1.10.13
    properties: { zookeeper.admin.enableServer: false, zookeeper.preAllocSize: 64 }
  holder: { main: Holder.java, arguments: ["zk:2181"], replicas: 3 }
topology: { network: { latency: 1ms..10ms } }
phases: { warmup: 5s, chaos: 60s, quiet: 40s }
swarm:
  faults: 10
  nodes: [zk, holder]
  kinds: [kill, pause, isolation, partial-split, message-loss, message-delay, connection-reset, slow-disk]
expect:
  observed: [{ between: 90s..100s, printed: { line: /call \d+ returned/ } }]
