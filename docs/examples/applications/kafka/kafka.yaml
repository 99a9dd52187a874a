apiVersion: faultline/v2
name: kafka
about: three Kafka brokers in KRaft mode, a producer and a consumer; one broker at a time is killed
programs:
  libraries: ["org.apache.kafka:kafka_2.13:4.4.0"]
  kafka1:
    main: kafka.Kafka
    arguments:
      - server.properties
      - --override
      - node.id=1
      - --override
      - listeners=PLAINTEXT://kafka1:9092,CONTROLLER://kafka1:9093
    files:
      data/meta.properties: |
        version=1
        cluster.id=4L6g3nShT-eMCtK--X86sw
        node.id=1
      server.properties: |
        process.roles=broker,controller
        controller.quorum.voters=1@kafka1:9093,2@kafka2:9093,3@kafka3:9093
        controller.listener.names=CONTROLLER
        listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT
        log.dirs=/data
        default.replication.factor=3
        min.insync.replicas=2
        offsets.topic.replication.factor=3
  kafka2:
    like: kafka1
    arguments: [server.properties, --override, node.id=2, --override, "listeners=PLAINTEXT://kafka2:9092,CONTROLLER://kafka2:9093"]
    files:
      data/meta.properties: |
        version=1
        cluster.id=4L6g3nShT-eMCtK--X86sw
        node.id=2
  kafka3:
    like: kafka1
    arguments: [server.properties, --override, node.id=3, --override, "listeners=PLAINTEXT://kafka3:9092,CONTROLLER://kafka3:9093"]
    files:
      data/meta.properties: |
        version=1
        cluster.id=4L6g3nShT-eMCtK--X86sw
        node.id=3
  writer: { main: Client.java, arguments: [write], starts: 0s }
  reader: { main: Client.java, arguments: [look], starts: 100s }
topology: { network: { latency: 1ms } }
phases: { warmup: 20s, chaos: 90s, quiet: 40s }
faults:
  - every: 30s
    for: 5s
    kill: { nodes: { nodes: [kafka1, kafka2, kafka3], mode: one } }
expect:
  always: [no-acknowledged-write-lost]
  eventually: [{ programs-up: { within: 30s } }]
