apiVersion: faultline/v2
name: redis
about: does the server keep every write that it has acknowledged?
programs:
  db: { service: redis, properties: { appendonly: "yes", appendfsync: always } }
  client:
    main: RedisWrites.java
    libraries: ["redis.clients:jedis:8.0.2"]
    arguments: [14]
phases: { warmup: 3s, chaos: 10s, quiet: 20s }
expect:
  observed:
    - { by: client, printed: { line: "/^acknowledged [1-9]/" } }
    - { by: client, printed: { line: lost 0 } }
