# For forty seconds, a silo responds to each probe six to eight seconds late. The others declare it dead after three
# probes; it reads that declaration and stops.
# For the incident, see './faultline museum show orleans-told-dead'.
apiVersion: faultline/v2
name: orleans-told-dead
about: a silo responds several seconds late, is declared dead and stops itself
topology: { partitions: 8, startJitter: 0s..5s, network: { latency: 1ms..5ms }, inStep: true }
protocol:
  preset: { kind: orleans, MinProbeTimeout: 5s } # the timeout did not adapt in 2019
  detector: { kind: probe, secondOpinion: false }
  recovery: { stops: all }
phases: { chaos: 3m, quiet: 2m }
faults:
  - during: 30s..70s
    message-delay: { extra: 6s..8s, from: [n2] }
observe: { messages: false }
expect:
  tolerates: [no-false-failure, live-owners, redistribution-at-rest]
  never: [self-inflicted-outage]
