apiVersion: faultline/v2
name: rocksdb-operations
programs:
  app: { main: Operations.java, libraries: ["org.rocksdb:rocksdbjni:9.7.3"], arguments: [2000] }
phases: { warmup: 0s, chaos: 60s, quiet: 0s }
expect:
  observed:
    - { program-exited: { code: 0 } }
