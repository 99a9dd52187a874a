apiVersion: faultline/v2
name: keys
programs:
  cache: { service: redis }
  client: { main: Keys.java, starts: 1s }
phases: { warmup: 0s, chaos: 20s, quiet: 0s }
expect:
  observed: [{ by: client, program-exited: { code: 0 } }]
