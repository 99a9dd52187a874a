# The replicas are ready, but take over only after the detector has declared the owner failed.
apiVersion: faultline/v2
name: slow-failover
about: a crashed shard is declared failed after 40 s, but the objective is 15 s
topology:
  partitions: 6
  network: { latency: 1ms..5ms }
  buckets: { count: 12, replicas: 2 }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 40s }
  recovery: { strategy: { kind: failover, promote: 1s, cooldown: 0s } }
workload: { rate: 2/s, service: 2ms }
phases: { chaos: 60s, quiet: 20s }
faults:
  - during: 5s..55s
    crash: { nodes: [n1] }
observe: { messages: false }
expect:
  never: [outage]
  slo: 15s
