# The partitions are instances of an application, each with a task. An instance that ends does not say that it leaves, so
# the others wait for the end of its session. The incident is told by './faultline museum show kafka-streams-leave'.
apiVersion: faultline/v2
name: kafka-streams-leave
about: an instance of a stream processor ends without saying so, and its task stands still for 45 seconds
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
