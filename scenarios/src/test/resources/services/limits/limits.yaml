apiVersion: faultline/v2
name: limits
programs:
  db: { service: postgres, server: { substitute: always } }
  cache: { service: redis, server: { substitute: always } }
  client: { main: ../Replay.java, starts: 1s }
phases: { warmup: 0s, chaos: 30s, quiet: 0s }
expect:
  observed: [{ by: client, program-exited: { code: 0 } }]
