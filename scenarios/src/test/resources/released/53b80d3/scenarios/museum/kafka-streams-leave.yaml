# The shards are instances of an application, each with one task. An instance that stops does not notify the group, so
# the others wait for its session to expire.
# For the incident, see './faultline museum show kafka-streams-leave'.
apiVersion: faultline/v2
name: kafka-streams-leave
about: a stream processor instance stops without notifying its group, and its task stalls for 45 seconds
topology: { partitions: 3, network: { latency: 1ms } }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 3s, suspect: 45s, failure: 45s }
  quorum: ungated
  jobs: { start: 100ms, list: [{ name: task-0, on: P0 }, { name: task-1, on: P1 }, { name: task-2, on: P2 }] }
phases: { warmup: 10s, chaos: 3m }
faults:
  - at: 30s
    for: 2m
    jitter: 0s..3s
    crash: { nodes: [n1] }
observe: { messages: false }
thresholds:
  job.downtime: ["max<1s"]
