# A member sends a heartbeat every five seconds and is removed after more than five seconds of silence. The scenario
# format requires the timeout to exceed the interval, hence the extra millisecond.
# For the incident, see './faultline museum show cas-hazelcast'.
apiVersion: faultline/v2
name: cas-hazelcast
about: a healthy member is removed because the timeout equals the heartbeat interval
topology: { partitions: 3, startJitter: 0s..5s, network: { latency: 1ms..50ms }, inStep: true }
protocol:
  preset: { kind: hazelcast, hazelcast.max.no.heartbeat.seconds: 5001ms }
  detector: { kind: connections, silence: { kind: heartbeat-timeout, check: 10ms } }
  recovery: { stops: all }
phases: { chaos: 5m, quiet: 30s }
observe: { messages: false }
expect:
  always: [no-false-failure]
