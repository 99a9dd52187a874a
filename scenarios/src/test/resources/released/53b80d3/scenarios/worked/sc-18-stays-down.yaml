apiVersion: faultline/v2
name: sc-18-stays-down
about: a circuit breaker's first trial request fails, so it stays open for another minute
topology: { partitions: 3, network: { latency: 0ms } }
protocol:
  suspicion: { policy: counting }
  recovery: { strategy: { kind: noop, delay: 120s }, timeout: 180s, stops: all }
workload:
  rate: 1/s
  arrivals: regular
  service: 0ms
  clients: { breaker: { failures: 5, reset: 60s, trials: 3 } }
phases: { chaos: 130s }
script:
  - at: 500ms
    report: { partitions: [P1], times: 2 }
expect:
  observed:
    - { at: 5s, breaker-changed: { partition: P0, from: closed, to: open } }
    - { at: 65s, breaker-changed: { partition: P0, from: open, to: half-open } }
    - { at: 65s, breaker-changed: { partition: P0, from: half-open, to: open } }
    - { at: 125s, breaker-changed: { partition: P0, from: open, to: half-open } }
    - { at: 127s, breaker-changed: { partition: P0, from: half-open, to: closed } }
    - { count: 5, breaker-changed: { partition: P0 } }
thresholds:
  "breaker.openings{partition:P0}": ["=2"]
