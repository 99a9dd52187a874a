apiVersion: faultline/v2
name: ratis
about: three Apache Ratis servers, using gRPC over Netty, lose power one at a time
programs:
  libraries:
    - org.apache.ratis:ratis-server:3.3.1
    - org.apache.ratis:ratis-grpc:3.3.1
    - org.apache.ratis:ratis-client:3.3.1
    - org.apache.ratis:ratis-metrics-default:3.3.0
    - org.slf4j:slf4j-simple:2.0.20
  ratis1:
    main: Server.java
    properties: { org.slf4j.simpleLogger.defaultLogLevel: error }
  ratis2: { like: ratis1 }
  ratis3: { like: ratis1 }
  writer:
    main: Client.java
    arguments: [write]
    properties: { org.slf4j.simpleLogger.defaultLogLevel: error }
  reader: { like: writer, arguments: [look], starts: 100s }
topology: { network: { latency: 1ms } }
phases: { warmup: 10s, chaos: 90s, quiet: 40s }
faults:
  - every: 30s
    for: 5s
    crash: { nodes: { nodes: [ratis1, ratis2, ratis3], mode: one } }
expect:
  always: [no-acknowledged-write-lost]
  eventually: [{ programs-up: { within: 30s } }]
