apiVersion: faultline/v2
name: rocksdb-counter
params: { mode: sync }
programs:
  app: { main: Counter.java, libraries: ["org.rocksdb:rocksdbjni:9.7.3"], arguments: [$mode] }
phases: { warmup: 0s, chaos: 30s, quiet: 5s }
expect:
  never: [uncaught-exception]
  observed:
    - { printed: { line: damaged }, count: 0 }
