# museum/cas-hazelcast, but with the five minutes that were the default of Hazelcast.
apiVersion: faultline/v2
name: cas-hazelcast-fixed
about: a member may be silent for five minutes, so none is removed between two heartbeats
topology: { partitions: 3, startJitter: 0s..5s, network: { latency: 1ms..50ms } }
protocol:
  preset: { kind: hazelcast, hazelcast.max.no.heartbeat.seconds: 300s }
  detector: { kind: connections, silence: { kind: heartbeat-timeout, check: 10ms } }
phases: { chaos: 5m, quiet: 30s }
observe: { messages: false }
expect:
  always: [no-false-failure]
