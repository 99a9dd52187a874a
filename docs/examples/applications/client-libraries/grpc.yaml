apiVersion: faultline/v2
name: grpc
about: a gRPC client polls a server under random faults; does its channel survive them?
params: { release: 1.63.0 }
programs:
  libraries:
    - io.grpc:grpc-netty-shaded:$release
    - io.grpc:grpc-services:$release
    - io.grpc:grpc-protobuf:$release
    - io.grpc:grpc-stub:$release
  server: { main: Health.java }
  client: { main: Health.java, arguments: [server] }
topology: { network: { latency: 1ms..10ms } }
phases: { warmup: 5s, chaos: 90s, quiet: 20s }
swarm:
  faults: 12
  nodes: [server, client]
  kinds: [kill, crash, pause, isolation, message-loss, message-delay, connection-reset, connection-blackhole, dns-failure, dns-delay]
expect:
  progress: off
  observed:
    - { printed: { line: /Panic! This is a bug/ }, count: 0 }
    - { by: client, printed: { line: /call \d+ returned/ } }
