# museum/consul-overloaded with Lifeguard: an agent that gets few responses doubts its own health first.
apiVersion: faultline/v2
name: consul-overloaded-fixed
about: an overloaded agent lengthens its own timeouts, so no healthy agent is declared failed
topology: { partitions: 12, startJitter: 0s..1s, network: { latency: 1ms..5ms }, inStep: true }
protocol:
  detector: { kind: swim, heartbeat: 1s, timeout: 500ms, helpers: 3, suspicion: 4, gossip: 200ms, fanOut: 3, sync: 30s, lifeguard: {}, members: partitions }
  suspicion: { healing: by-heartbeat }
  quorum: ungated
  members: { declaredFailed: refute }
phases: { chaos: 4m, quiet: 1m }
faults:
  - during: 10s..4m
    message-delay: { extra: 0s..10s, to: [coordinator] }
observe: { messages: false }
expect:
  tolerates: [redistribution-at-rest, live-owners]
  always: [no-false-failure]
