apiVersion: faultline/v2
name: mongodb
about: does the server keep every write that it has acknowledged?
programs:
  db: { service: mongodb }
  client:
    main: MongoWrites.java
    libraries: ["org.mongodb:mongodb-driver-sync:5.17.0"]
    arguments: [14]
phases: { warmup: 3s, chaos: 10s, quiet: 20s }
expect:
  observed:
    - { by: client, printed: { line: "/^acknowledged [1-9]/" } }
    - { by: client, printed: { line: lost 0 } }
