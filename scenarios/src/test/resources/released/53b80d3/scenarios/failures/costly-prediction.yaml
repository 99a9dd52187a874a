# A machine crashes once a minute. Every crash is predicted, but nine in ten alarms are false. A node refuses all
# requests for two seconds while it moves to another machine, so the false alarms cost more than the crashes, which last
# five seconds. Fewer requests fail without prediction (protocol.prediction.recall=0%).
apiVersion: faultline/v2
name: costly-prediction
about: nine in ten failure predictions are false alarms, and moving nodes costs more requests than the crashes would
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
