apiVersion: faultline/v2
name: my-service
about: a service suffers repeated power failures; does it lose acknowledged writes?
programs:
  enableAssertions: true
  server: { main: Server.java }
  writer: { main: Client.java, arguments: [write] }
  reader: { main: Client.java, arguments: [look], starts: 65s }
phases: { chaos: 60s, quiet: 20s }
faults:
  - every: 20s
    jitter: 0s..15s
    for: 2s
    crash: { nodes: [server] }
expect:
  always: [no-acknowledged-write-lost]
