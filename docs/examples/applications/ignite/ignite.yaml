apiVersion: faultline/v2
name: ignite
about: an Ignite cache with one backup keeps its entries while a node is killed
programs:
  libraries: ["org.apache.ignite:ignite-core:2.18.0"]
  jvmOptions:
    - -DIGNITE_UPDATE_NOTIFIER=false
    - --add-opens=java.base/java.io=ALL-UNNAMED
    - --add-opens=java.base/java.lang=ALL-UNNAMED
    - --add-opens=java.base/java.lang.invoke=ALL-UNNAMED
    - --add-opens=java.base/java.net=ALL-UNNAMED
    - --add-opens=java.base/java.nio=ALL-UNNAMED
    - --add-opens=java.base/java.util=ALL-UNNAMED
    - --add-opens=java.base/java.util.concurrent=ALL-UNNAMED
    - --add-opens=java.base/java.util.concurrent.atomic=ALL-UNNAMED
    - --add-opens=java.base/java.util.concurrent.locks=ALL-UNNAMED
    - --add-opens=java.base/jdk.internal.access=ALL-UNNAMED
    - --add-opens=java.base/jdk.internal.misc=ALL-UNNAMED
    - --add-opens=java.base/sun.nio.ch=ALL-UNNAMED
    - --add-opens=jdk.management/com.sun.management.internal=ALL-UNNAMED
  writer: { main: Grid.java, arguments: [write] }
  server: { like: writer, arguments: [serve], starts: 1s }
  reader: { like: writer, arguments: [verify], starts: 22s }
topology: { network: { latency: 1ms } }
phases: { chaos: 20s, quiet: 10s }
faults: [{ at: 8s, for: 3s, kill: { nodes: [server] } }]
expect:
  always: [no-acknowledged-write-lost]
  eventually: [{ programs-up: { within: 5s } }]
