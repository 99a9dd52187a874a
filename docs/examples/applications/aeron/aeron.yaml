apiVersion: faultline/v2
name: aeron
about: an Aeron subscriber is killed, and rejoins the stream
programs:
  libraries: ["io.aeron:aeron-all:1.51.0"]
  jvmOptions: [--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED]
  publisher: { main: Ticker.java, arguments: [publish] }
  subscriber: { like: publisher, arguments: [subscribe] }
topology: { network: { latency: 1ms } }
phases: { chaos: 10s, quiet: 10s }
faults: [{ at: 3s, for: 2s, kill: { nodes: [subscriber] } }]
expect:
  observed:
    - { by: subscriber, printed: { line: tick 1 } }
    - { by: subscriber, printed: { line: tick 100 } }
