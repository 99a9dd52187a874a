# failures/second-primary with fencing.
apiVersion: faultline/v2
name: second-primary-fixed
about: a primary that was replaced during a pause is fenced before it serves again
topology:
  partitions: 3
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
  buckets: { count: 6 }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
  recovery: { strategy: { kind: failover, promote: 5s, fencing: epoch, awaitsReturn: true }, stops: all }
phases: { chaos: 30s, quiet: 20s }
faults:
  - during: 5s..20s
    pause: { nodes: [n1] }
observe: { messages: false }
expect:
  always: [no-stale-serving]
  sometimes: [partition-failed]
