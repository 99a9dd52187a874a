apiVersion: faultline/v2
name: redisson
params: { monitoring: 5000 }
programs:
  app:
    main: Counter.java
    arguments: [$monitoring]
    libraries: ["org.redisson:redisson:3.23.2", "org.slf4j:slf4j-nop:1.7.36"]
  store: { service: redis }
phases: { warmup: 5s, chaos: 5s, quiet: 60s }
faults: [{ at: 1s, for: 2s, address-change: { nodes: [store] } }]
expect:
  observed: [{ by: app, between: 55s..65s, printed: { line: /^counted/ } }]
