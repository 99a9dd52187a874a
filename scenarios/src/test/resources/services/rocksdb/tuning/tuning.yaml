apiVersion: faultline/v2
name: rocksdb-tuning
programs:
  app: { main: Tuning.java, libraries: ["org.rocksdb:rocksdbjni:9.7.3"] }
phases: { warmup: 0s, chaos: 5s, quiet: 0s }
expect:
  observed:
    - { program-exited: { code: 0 } }
