apiVersion: faultline/v2
name: kafka
programs:
  kafka: { service: kafka, replicas: 3 }
  writer:
    main: ../../../../../docs/examples/applications/kafka/Client.java
    libraries: ["org.apache.kafka:kafka-clients:4.4.0"]
    arguments: [write]
    starts: 0s
  reader: { like: writer, arguments: [look], starts: 35s }
topology: { network: { latency: 1ms } }
phases: { warmup: 5s, chaos: 15s, quiet: 25s }
faults: [{ at: 5s, for: 3s, kill: { nodes: [kafka1, kafka2, kafka3] } }]
expect:
  always: [no-acknowledged-write-lost]
  eventually: [{ programs-up: { within: 20s } }]
