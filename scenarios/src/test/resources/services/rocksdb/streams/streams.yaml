apiVersion: faultline/v2
name: kafka-streams
programs:
  kafka:
    service: kafka
    # With the default minimum of 6 s, the broker would reject the application's session timeout.
    properties: { group.min.session.timeout.ms: 1000, group.initial.rebalance.delay.ms: 0 }
  producer:
    main: Totals.java
    libraries: ["org.apache.kafka:kafka-streams:4.4.0"]
    arguments: [produce]
    starts: 1s
  app: { like: producer, arguments: [sum], starts: 3s }
topology: { network: { latency: 1ms } }
phases: { warmup: 0s, chaos: 30s, quiet: 10s }
faults:
  - { at: 8s, for: 1s, kill: { nodes: [app] } }
  - { at: 15s, for: 2s, graceful-stop: { nodes: [app] } }
  - { at: 23s, for: 1s, crash: { nodes: [app] } }
expect:
  observed:
    - { by: app, printed: { line: sum 5050 } }
    - { by: app, printed: { line: count 100 } }
    - { by: app, printed: { line: count 101 }, count: 0 }
