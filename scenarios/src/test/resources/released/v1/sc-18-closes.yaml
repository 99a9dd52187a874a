apiVersion: faultline/v1
name: sc-18-closes
about: a recovery keeps a healthy partition from serving; its clients stop asking after five failures, and go on after three trials
topology: { partitions: 3, network: { latency: 0ms } }
protocol:
  suspicion: { policy: counting }
  recovery: { strategy: { kind: noop, delay: 50s }, timeout: 60s }
workload:
  rate: 1/s
  arrivals: regular
  service: 0ms
  clients: { breaker: { failures: 5, reset: 60s, trials: 3 } }
phases: { chaos: 80s }
script:
  - at: 500ms
    report: { partitions: [P1], times: 2 }
expect:
  observed:
    - { between: 0s..5s, count: 5, request-failed: { partition: P0, cause: refused } }
    - { at: 5s, breaker-changed: { partition: P0, from: closed, to: open } }
    - { between: 6s..64s, count: 59, request-failed: { partition: P0, cause: circuit-open } }
    - { at: 65s, breaker-changed: { partition: P0, from: open, to: half-open } }
    - { at: 65s, request-answered: { partition: P0 } }
    - { at: 66s, request-answered: { partition: P0 } }
    - { at: 67s, request-answered: { partition: P0 } }
    - { at: 67s, breaker-changed: { partition: P0, from: half-open, to: closed } }
    - { count: 3, breaker-changed: { partition: P0 } }
thresholds:
  "breaker.openings{partition:P0}": ["=1"]
  "breaker.duration{partition:P0}": ["max=62s", "count=1"]
  "requests.failed{partition:P0,cause:circuit-open}": ["=59"]
