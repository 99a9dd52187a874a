# A machine crashes once a minute. Each crash is foreseen, but nine of ten alarms are false. A node that leaves its machine
# refuses all for two seconds, so the false alarms cost more than the crashes, which are over after five. Without any
# foresight (protocol.prediction.recall=0%) fewer requests fail.
apiVersion: faultline/v2
name: costly-prediction
about: nine of ten predicted failures are false alarms, and moving nodes costs more requests than the crashes would
topology: { partitions: 5 }
protocol:
  detector: { kind: heartbeat-timeout }
  prediction: { interval: 1s, lead: 20s, takes: 2s, precision: 10% }
workload: { rate: 10/s, service: 1ms, clients: {} }
phases: { chaos: 10m, quiet: 30s }
faults:
  - every: 1m
    for: 30s
    crash: { nodes: { mode: one } }
observe: { messages: false }
thresholds:
  requests.failed: ["<600"]
