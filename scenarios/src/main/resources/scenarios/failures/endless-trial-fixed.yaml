# failures/endless-trial with circuit breakers that close after three responses.
apiVersion: faultline/v2
name: endless-trial-fixed
about: three successful trial requests close a circuit breaker, so clients return after a pause
topology: { partitions: 2, network: { latency: 1ms, loss: 2% } }
workload:
  rate: 80/s
  service: 5ms
  workers: { count: 1, queue: 50 }
  clients:
    timeout: 100ms
    retries: 1
    breaker: { failures: 5, reset: 5s, trials: 3 }
phases: { warmup: 10s, chaos: 5s, quiet: 60s }
faults:
  - during: 1s..4s
    pause: { nodes: [n0, n1] }
observe: { messages: false }
expect:
  never: [metastable]
  recovered: { except: [{ symptom: failed-calls }] } # the network always loses a few requests
