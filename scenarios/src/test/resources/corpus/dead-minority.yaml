apiVersion: faultline/v2
name: dead-minority
params: { failover: false }
entities:
  shard: { class: Sharded.java#Shard, replicas: 5 }
  router: { class: Sharded.java#Router, failover: $failover, callTimeout: 300ms }
  client: { class: Sharded.java#Client }
phases: { warmup: 5s, chaos: 5s, quiet: 60s }
budget: { maxDead: 1 }
faults:
  - { at: 1s, crash: { nodes: [shard2] } }
expect: { never: [cascade] }
