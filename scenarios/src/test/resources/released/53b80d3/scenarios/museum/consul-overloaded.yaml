# Messages to one agent queue up on an overloaded machine. The agent declares others failed because their responses and
# refutations reach it too late.
# For the incident, see './faultline museum show consul-overloaded'.
apiVersion: faultline/v2
name: consul-overloaded
about: an overloaded agent receives responses too late and declares healthy agents failed
topology: { partitions: 12, startJitter: 0s..1s, network: { latency: 1ms..5ms }, inStep: true }
protocol:
  detector: { kind: swim, heartbeat: 1s, timeout: 500ms, helpers: 3, suspicion: 4, gossip: 200ms, fanOut: 3, sync: 30s, members: partitions }
  suspicion: { healing: by-heartbeat }
  quorum: ungated
  members: { declaredFailed: refute }
  recovery: { stops: all }
phases: { chaos: 4m, quiet: 1m }
faults:
  - during: 10s..4m
    message-delay: { extra: 0s..10s, to: [coordinator] }
observe: { messages: false }
expect:
  tolerates: [redistribution-at-rest, live-owners]
  always: [no-false-failure]
