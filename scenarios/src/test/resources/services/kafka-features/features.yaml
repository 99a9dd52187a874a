apiVersion: faultline/v2
name: kafka-features
programs:
  kafka: { service: kafka, replicas: 1 }
  client: { main: Features.java, libraries: ["org.apache.kafka:kafka-clients:4.4.0"], starts: 15s }
topology: { network: { latency: 1ms } }
phases: { warmup: 0s, chaos: 10s, quiet: 20s }
faults: [{ at: 0s, for: 1s, slow-disk: { nodes: [kafka], factor: 50 } }]
expect:
  observed:
    - { printed: { line: eligible.leader.replicas.version 1 } }
    - { printed: { line: group.version 1 } }
    - { printed: { line: transaction.version 2 } }
    - { printed: { line: consumed hello } }
