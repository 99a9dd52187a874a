# One message in fifty is lost, which costs little: a client that has no answer asks again. Then both shards stand still
# for three seconds, and the circuit breakers of their clients open. To close, they want two hundred answers in a row, and
# one request in twenty-five fails. So they open again and again.
apiVersion: faultline/v2
name: endless-trial
about: after a pause of 3 s, circuit breakers stay open for good, since they ask for 200 successful trials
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
