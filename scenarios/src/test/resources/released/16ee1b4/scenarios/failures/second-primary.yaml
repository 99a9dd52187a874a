# Without a fence a primary that was only slow goes on beside the standby that was promoted, and both accept writes. The
# documentation of repmgr, which fails over clusters of PostgreSQL, calls it essential that the previous primary does not
# come back on line unexpectedly ("Concepts").
apiVersion: faultline/v2
name: second-primary
about: a primary pauses for 15 s, and then serves the same data as the standby that replaced it
topology:
  partitions: 3
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
  buckets: { count: 6 }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
  recovery: { strategy: { kind: failover, promote: 5s, fencing: none, awaitsReturn: true }, stops: all }
phases: { chaos: 30s, quiet: 20s }
faults:
  - during: 5s..20s
    pause: { nodes: [n1] }
observe: { messages: false }
expect:
  always: [no-stale-serving]
  sometimes: [partition-failed]
