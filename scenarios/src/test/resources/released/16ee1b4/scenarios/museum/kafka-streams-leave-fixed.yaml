# museum/kafka-streams-leave, but the others know at once that an instance has ended.
apiVersion: faultline/v2
name: kafka-streams-leave-fixed
about: the others know at once that an instance of a stream processor has ended, and one of them does its task
topology: { partitions: 3, network: { latency: 1ms } }
protocol:
  detector: { kind: connections, silence: { kind: heartbeat-timeout, heartbeat: 3s, suspect: 45s, failure: 45s } }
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
