apiVersion: faultline/v2
name: kafka-producer
about: a Kafka producer sends heartbeats under random faults; does it reach the broker afterwards?
params: { release: 2.1.0 }
programs:
  kafka: { service: kafka, server: { version: 4.1.1 } }
  client: { main: Publisher.java, libraries: ["org.apache.kafka:kafka-clients:$release"], restartAfter: 1s }
topology: { network: { latency: 1ms..10ms } }
phases: { warmup: 10s, chaos: 20s, quiet: 80s }
swarm:
  nodes: [kafka, client]
  kinds: [kill, crash, pause, isolation, message-loss, message-delay, connection-reset, connection-blackhole, dns-failure, dns-delay, address-change]
expect:
  progress: off
  observed: [{ by: client, between: 80s..100s, printed: { line: /call \d+ returned/ } }]
