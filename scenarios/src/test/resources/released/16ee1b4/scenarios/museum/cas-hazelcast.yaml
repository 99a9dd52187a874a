# A member is removed when it was silent for longer than five seconds, and sends a heartbeat every five seconds. The
# format wants the one to be longer than the other, hence the millisecond. The incident is told by './faultline museum
# show cas-hazelcast'.
apiVersion: faultline/v2
name: cas-hazelcast
about: a healthy member is removed, since heartbeats come no more often than the time-out allows
topology: { partitions: 3, startJitter: 0s..5s, network: { latency: 1ms..50ms }, inStep: true }
protocol:
  preset: { kind: hazelcast, hazelcast.max.no.heartbeat.seconds: 5001ms }
  detector: { kind: connections, silence: { kind: heartbeat-timeout, check: 10ms } }
  recovery: { stops: all }
phases: { chaos: 5m, quiet: 30s }
observe: { messages: false }
expect:
  always: [no-false-failure]
