# One message in fifty is lost, which costs little because clients retry. Then both shards pause for three seconds, and
# their clients' circuit breakers open. Closing a breaker requires 200 consecutive responses, but one request in 25
# fails, so the breakers keep reopening.
apiVersion: faultline/v2
name: endless-trial
about: after a 3 s pause, circuit breakers never close because they require 200 successful trial requests
topology: { partitions: 2, network: { latency: 1ms, loss: 2% } }
workload:
  rate: 80/s
  service: 5ms
  workers: { count: 1, queue: 50 }
  clients:
    timeout: 100ms
    retries: 1
    breaker: { failures: 5, reset: 5s, trials: 200 }
phases: { warmup: 10s, chaos: 5s, quiet: 60s }
faults:
  - during: 1s..4s
    pause: { nodes: [n0, n1] }
observe: { messages: false }
expect:
  never: [metastable]
  recovered: { except: [{ symptom: failed-calls }] } # the network always loses a few requests
