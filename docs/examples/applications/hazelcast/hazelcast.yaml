apiVersion: faultline/v2
name: hazelcast
about: three Hazelcast members store a map with one backup per entry, and are killed one at a time
programs:
  libraries: ["com.hazelcast:hazelcast:5.7.0"]
  hazelcast1:
    main: com.hazelcast.core.server.HazelcastMemberStarter
    properties: { hazelcast.phone.home.enabled: false, hazelcast.logging.type: none }
    files:
      hazelcast.yaml: |
        hazelcast:
          network:
            join:
              auto-detection: { enabled: false }
              tcp-ip: { enabled: true, member-list: [hazelcast1, hazelcast2, hazelcast3] }
  hazelcast2: { like: hazelcast1 }
  hazelcast3: { like: hazelcast1 }
  writer:
    main: Client.java
    arguments: [write]
    properties: { hazelcast.logging.type: none }
  reader: { like: writer, arguments: [look], starts: 100s }
topology: { network: { latency: 1ms } }
phases: { warmup: 20s, chaos: 90s, quiet: 40s }
faults:
  - every: 30s
    for: 5s
    kill: { nodes: { nodes: [hazelcast1, hazelcast2, hazelcast3], mode: one } }
expect:
  always: [no-acknowledged-write-lost]
  eventually: [{ programs-up: { within: 30s } }]
