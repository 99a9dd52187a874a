apiVersion: faultline/v2
name: comparison
programs:
  db: { service: postgres }
  cache: { service: redis }
  client:
    main: Replay.java
    libraries: ["org.postgresql:postgresql:42.7.15"]
    arguments: [requests.txt, "db:5432", "cache:6379"]
    files: .
    starts: 1s
phases: { warmup: 0s, chaos: 30s, quiet: 0s }
expect:
  observed: [{ by: client, program-exited: { code: 0 } }]
