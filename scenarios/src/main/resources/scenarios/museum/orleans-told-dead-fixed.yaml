# museum/orleans-told-dead with the default timings from before the 2019 change.
apiVersion: faultline/v2
name: orleans-told-dead-fixed
about: silos have ten seconds to respond, so a slow silo is not declared dead
topology: { partitions: 8, startJitter: 0s..5s, network: { latency: 1ms..5ms }, inStep: true }
protocol:
  preset: { kind: orleans, ProbeTimeout: 10s, MinProbeTimeout: 10s }
  detector: { kind: probe, secondOpinion: false }
phases: { chaos: 3m, quiet: 2m }
faults:
  - during: 30s..70s
    message-delay: { extra: 6s..8s, from: [n2] }
observe: { messages: false }
expect:
  tolerates: [no-false-failure, live-owners, redistribution-at-rest]
  never: [self-inflicted-outage]
