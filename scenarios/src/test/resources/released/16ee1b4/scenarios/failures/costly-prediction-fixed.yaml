# failures/costly-prediction with a better predictor.
apiVersion: faultline/v2
name: costly-prediction-fixed
about: four of five predicted failures are right, and moving nodes costs fewer requests than the crashes would
topology: { partitions: 5 }
protocol:
  detector: { kind: heartbeat-timeout }
  prediction: { interval: 1s, lead: 20s, takes: 2s, precision: 80% }
workload: { rate: 10/s, service: 1ms, clients: {} }
phases: { chaos: 10m, quiet: 30s }
faults:
  - every: 1m
    for: 30s
    crash: { nodes: { mode: one } }
observe: { messages: false }
thresholds:
  requests.failed: ["<600"]
