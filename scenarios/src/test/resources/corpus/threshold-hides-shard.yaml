apiVersion: faultline/v2
name: threshold-hides-shard
params: { bug: true }
entities:
  shard: { class: Refusing.java#Shard, replicas: 16, bug: $bug }
  client: { class: Refusing.java#Client, replicas: 2 }
phases: { warmup: 5s, chaos: 10s, quiet: 5s }
faults:
  - { at: 3s, for: 1s, crash: { nodes: [shard4] } }
thresholds: { error.rate: ["<10%"] }
