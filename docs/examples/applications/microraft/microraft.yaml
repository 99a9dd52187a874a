# The members keep their state in memory, so no fault stops one.
apiVersion: faultline/v2
name: microraft
about: three MicroRaft members replicate a list over an unreliable network; does each end with every entry?
params: { release: "0.7" }
programs:
  libraries: ["org.slf4j:slf4j-simple:2.0.20", "io.microraft:microraft:$release"]
  member:
    main: Member.java
    replicas: 3
    arguments: [member1, member2, member3]
    properties: { writeSeconds: 70 }
topology: { network: { latency: 1ms..10ms } }
phases: { warmup: 5s, chaos: 60s, quiet: 30s }
swarm:
  faults: 10
  nodes: [member]
  kinds: [pause, isolation, partial-split, message-loss, message-delay, message-duplication, message-reordering]
expect:
  always: [exactly-once]
