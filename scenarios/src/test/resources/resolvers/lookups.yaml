apiVersion: faultline/v2
name: lookups
params: { resolver: vertx }
programs:
  app:
    main: Lookups.java
    arguments: [$resolver]
    libraries: ["io.vertx:vertx-core:5.2.5", "dnsjava:dnsjava:3.6.3", "org.slf4j:slf4j-nop:2.0.20"]
  store: { service: redis }
phases: { warmup: 0s, chaos: 50s, quiet: 10s }
expect:
  observed: [{ by: app, between: 55s..60s, printed: { line: /^connected/ } }]
