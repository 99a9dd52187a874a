apiVersion: faultline/v2
name: mariadb
about: does the server keep every write that it has acknowledged?
programs:
  db: { service: mariadb, server: { init: mariadb.sql } }
  client:
    main: SqlWrites.java
    libraries: ["org.mariadb.jdbc:mariadb-java-client:4.0.0"]
    arguments: [14, "jdbc:mariadb://db/shop?socketTimeout=2000&connectTimeout=2000&sslMode=disable"]
phases: { warmup: 3s, chaos: 10s, quiet: 20s }
expect:
  observed:
    - { by: client, printed: { line: "/^acknowledged [1-9]/" } }
    - { by: client, printed: { line: lost 0 } }
