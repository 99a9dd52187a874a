apiVersion: faultline/v2
name: pekko
about: a Pekko cluster must run one worker at a time while nodes are isolated and restarted
# If no other node responds within this time, the first seed node forms a separate cluster permanently.
params: { alone: 5s }
programs:
  libraries: ["org.apache.pekko:pekko-cluster-typed_2.13:2.1.0", "org.slf4j:slf4j-simple:2.0.20"]
  node1:
    main: Node.java
    jvmOptions: [--add-exports=java.base/jdk.internal.misc=ALL-UNNAMED]
    restartAfter: 5s
    properties: { config.file: application.conf, pekko.remote.artery.canonical.hostname: node1 }
    files:
      application.conf: |
        include classpath("application")
        pekko {
          actor.provider = cluster
          remote.artery.canonical.port = 7355
          cluster {
            seed-nodes = ["pekko://cluster@node1:7355", "pekko://cluster@node2:7355", "pekko://cluster@node3:7355"]
            seed-node-timeout = $alone
            downing-provider-class = "org.apache.pekko.cluster.sbr.SplitBrainResolverProvider"
          }
          coordinated-shutdown.exit-jvm = on
        }
  node2: { like: node1, properties: { pekko.remote.artery.canonical.hostname: node2 } }
  node3: { like: node1, properties: { pekko.remote.artery.canonical.hostname: node3 } }
topology: { network: { latency: 1ms } }
phases: { warmup: 30s, chaos: 4m, quiet: 1m }
faults:
  - { every: 80s, jitter: 0s..20s, for: 50s, isolation: { nodes: { nodes: [node1, node2, node3], mode: one } } }
expect:
  always: [linearizable]
  progress: off # The worker makes calls only when it moves.
  eventually: [{ programs-up: { within: 1m } }]
