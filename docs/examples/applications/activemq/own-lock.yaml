apiVersion: faultline/v2
name: activemq-own-lock
about: an ActiveMQ broker is killed, and its disk fails for a while; does it store messages again?
params: { failIfLocked: false }
programs:
  libraries:
    - org.apache.activemq:activemq-broker:6.3.3
    - org.apache.activemq:activemq-kahadb-store:6.3.3
    - org.slf4j:slf4j-simple:2.0.20
  broker:
    main: Broker.java
    restartAfter: 2s
    properties: { failIfLocked: $failIfLocked }
phases: { warmup: 3s, chaos: 20s, quiet: 40s }
swarm: { faults: 4, nodes: [broker], kinds: [kill, disk-error] }
expect:
  observed: [{ printed: { line: stored a message }, between: 50s..60s }]
