# The messages to one agent pile up on an overloaded machine. It takes others to have failed, since their answers and
# their protests reach it too late. The incident is told by './faultline museum show consul-overloaded'.
apiVersion: faultline/v2
name: consul-overloaded
about: an overloaded agent hears of others too late, and takes healthy ones to have failed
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
