apiVersion: faultline/v2
name: dead-group
params: { bug: true }
entities:
  shard: { class: Followers.java#Shard, replicas: 24, bug: $bug }
  client: { class: Followers.java#Client, replicas: 2 }
phases: { warmup: 5s, chaos: 10s, quiet: 5s }
faults:
  - { at: 3s, for: 1s, crash: { nodes: [shard4] } }
