apiVersion: faultline/v2
name: jgroups-raft-first-vote
about: three jgroups-raft members lose power at random soon after their first election; can each of them write afterwards?
params: { release: 1.1.4.Final }
programs:
  libraries: ["org.jgroups:jgroups-raft:$release"]
  raft1:
    main: Member.java
    files: conf
    restartAfter: 2s
    properties:
      java.net.preferIPv4Stack: true
      java.util.logging.config.file: logging.properties
      jgroups.use.jdk_logger: true
  # These two join the cluster that raft1 has formed during the warm-up.
  raft2: { like: raft1, starts: 0s }
  raft3: { like: raft2 }
topology: { network: { latency: 1ms..4ms } }
phases: { warmup: 2s, chaos: 25s, quiet: 30s }
swarm: { faults: 4, nodes: [raft1, raft2, raft3], kinds: [crash] }
expect:
  observed:
    - { by: raft1, printed: { line: committed }, between: 47s..55s }
    - { by: raft2, printed: { line: committed }, between: 47s..55s }
    - { by: raft3, printed: { line: committed }, between: 47s..55s }
