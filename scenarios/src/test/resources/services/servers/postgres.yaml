apiVersion: faultline/v2
name: postgres
about: does the server keep every write that it has acknowledged?
programs:
  db: { service: postgres, server: { init: postgres.sql } }
  client:
    main: SqlWrites.java
    libraries: ["org.postgresql:postgresql:42.7.15"]
    arguments: [14, "jdbc:postgresql://db/shop?socketTimeout=2&connectTimeout=2"]
phases: { warmup: 3s, chaos: 10s, quiet: 20s }
expect:
  observed:
    - { by: client, printed: { line: "/^acknowledged [1-9]/" } }
    - { by: client, printed: { line: lost 0 } }
