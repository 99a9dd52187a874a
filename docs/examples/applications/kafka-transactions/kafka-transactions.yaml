apiVersion: faultline/v2
name: kafka-transactions
about: a producer commits and aborts transactions under random faults; do the topics have exactly the committed entries?
params: { transactionVersion: 1 }
programs:
  kafka: { service: kafka, server: { version: 4.1.1 } }
  writer:
    main: Client.java
    libraries: ["org.apache.kafka:kafka-clients:4.1.1"]
    arguments: [write, $transactionVersion]
  reader: { like: writer, arguments: [read], starts: 45s }
topology: { network: { latency: 1ms..20ms } }
phases: { warmup: 8s, chaos: 30s, quiet: 20s }
swarm:
  faults: 10
  nodes: [kafka, writer]
  kinds: [pause, isolation, message-loss, message-delay, connection-reset, connection-blackhole, connection-delay]
expect:
  always: [exactly-once]
