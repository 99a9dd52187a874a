apiVersion: faultline/v2
name: slowed
params: { after: 1s, alarm: true }
entities:
  shipper: { class: Ship.java#Shipper, after: $after, alarm: $alarm }
  store: { class: Ship.java#Store }
phases: { warmup: 10s, chaos: 10s, quiet: 30s }
faults:
  - { during: 1s..4s, pause: { nodes: [store] } }
