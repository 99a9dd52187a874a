apiVersion: faultline/v2
name: quorum-loss
programs:
  db: { main: io.faultline.scenario.SimpleServer, replicas: 3, properties: { peer: db1 } }
phases: { chaos: 6s }
faults:
  - { at: 1s, for: 3s, isolation: { nodes: [db1] } }
  - { at: 2s, for: 3s, pause: { nodes: [db2] } }
expect: { never: [quorum-loss] }
