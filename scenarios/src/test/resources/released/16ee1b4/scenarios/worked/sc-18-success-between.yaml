apiVersion: faultline/v2
name: sc-18-success-between
about: four failures, one success and four failures do not open a circuit breaker that opens after five in a row
topology: { partitions: 3, network: { latency: 0ms } }
protocol:
  suspicion: { policy: counting }
  recovery: { strategy: { kind: noop, delay: 4s }, stops: all }
workload:
  rate: 1/s
  arrivals: regular
  service: 0ms
  clients: { breaker: { failures: 5, reset: 60s, trials: 3 } }
phases: { chaos: 15s }
script:
  - at: 500ms
    report: { partitions: [P1], times: 2 }
  - at: 5500ms
    report: { partitions: [P1], times: 2 }
expect:
  observed:
    - { between: 1s..4s, count: 4, request-failed: { partition: P0, cause: refused } }
    - { at: 5s, request-answered: { partition: P0 } }
    - { between: 6s..9s, count: 4, request-failed: { partition: P0, cause: refused } }
    - { count: 8, request-failed: { partition: P0 } }
    - { count: 0, breaker-changed: {} }
thresholds:
  breaker.openings: ["=0"]
