apiVersion: faultline/v2
name: jgroups-raft-higher-term
about: three jgroups-raft members are killed one after another and restart in a different order; can each of them write afterwards?
params: { release: 1.1.4.Final, electionTimeout: false }
programs:
  libraries: ["org.jgroups:jgroups-raft:$release"]
  raft1:
    main: Member.java
    files: conf
    restartAfter: 2s
    properties:
      electionTimeout: $electionTimeout
      java.net.preferIPv4Stack: true
      java.util.logging.config.file: logging.properties
      jgroups.use.jdk_logger: true
  # These two join the cluster that raft1 has formed during the warm-up.
  raft2: { like: raft1, starts: 0s }
  raft3: { like: raft2 }
topology: { network: { latency: 1ms..4ms } }
phases: { warmup: 2s, chaos: 25s, quiet: 30s }
faults:
  - { during: 2s..12s, kill: { nodes: [raft1] } }
  - { during: 4s..14s, kill: { nodes: [raft2] } }
  - { during: 10s..20s, kill: { nodes: [raft3] } }
expect:
  observed:
    - { by: raft1, printed: { line: committed }, between: 47s..55s }
    - { by: raft2, printed: { line: committed }, between: 47s..55s }
    - { by: raft3, printed: { line: committed }, between: 47s..55s }
