apiVersion: faultline/v2
name: slow-failover
programs:
  web: { main: io.faultline.scenario.SimpleServer, replicas: 2 }
clients:
  users: { http: { hosts: web1 }, rate: 2/s, arrivals: regular, read: { get: / } }
phases: { chaos: 9s, quiet: 3s, verify: 1s }
faults: [{ at: 2s, for: 5s, kill: { nodes: [web1] } }]
expect: { failover: 2s }
