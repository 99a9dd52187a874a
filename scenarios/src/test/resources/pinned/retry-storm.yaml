apiVersion: faultline/v2
name: retry-storm
programs:
  web: { main: io.faultline.scenario.SimpleServer, cpu: { request: 250ms } }
clients:
  users: { http: { hosts: web, timeout: 1s, retries: 3 }, rate: 2/s, arrivals: regular, read: { get: / } }
phases: { chaos: 10s, quiet: 15s, verify: 1s }
faults: [{ at: 5s, for: 4s, pause: { nodes: [web] } }]
expect: { never: [metastable] }
