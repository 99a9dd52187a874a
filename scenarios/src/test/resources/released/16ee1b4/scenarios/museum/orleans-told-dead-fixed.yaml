# museum/orleans-told-dead, with the times that were the default until 2019.
apiVersion: faultline/v2
name: orleans-told-dead-fixed
about: silos have ten seconds to answer, so a late one is not declared dead
topology: { partitions: 8, startJitter: 0s..5s, network: { latency: 1ms..5ms }, inStep: true }
protocol:
  preset: { kind: orleans, ProbeTimeout: 10s }
  detector: { kind: probe, secondOpinion: false }
phases: { chaos: 3m, quiet: 2m }
faults:
  - during: 30s..70s
    message-delay: { extra: 6s..8s, from: [n2] }
observe: { messages: false }
expect:
  tolerates: [no-false-failure, live-owners, redistribution-at-rest]
  never: [self-inflicted-outage]
