apiVersion: faultline/v2
name: cascade
programs:
  a: { main: io.faultline.scenario.SimpleServer }
  b: { like: a, properties: { follows: a } }
  c: { like: a, properties: { follows: b } }
phases: { chaos: 6s }
faults: [{ at: 2s, for: 3s, kill: { nodes: [a] } }]
expect: { never: [cascade] }
