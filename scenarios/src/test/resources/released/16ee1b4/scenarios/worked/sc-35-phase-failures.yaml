# Four phases succeed with 0.9⁴, about 66 %, and one of three attempts does with about 96 %.
# A recovery without failures takes 2.4 s; each failed attempt adds its phases and a wait.
# With this seed the validation of P1 fails first, then its detection; the other partitions fail one phase each.
apiVersion: faultline/v2
name: sc-35-phase-failures
about: partitions fail one after another, phases of their recovery fail one time in ten, and retries make up for most of it
seed: 4
topology: { partitions: 5 }
protocol:
  suspicion: { policy: counting }
  recovery:
    phases: { detecting: 600ms, redistributing: 600ms, rebalancing: 600ms, validating: 600ms }
    phaseFailure: 10%
    stops: all
phases: { chaos: 60s }
script:
  - at: 0s
    report: { partitions: [P0], times: 2 }
  - at: 10s
    report: { partitions: [P1], times: 2 }
  - at: 20s
    report: { partitions: [P2], times: 2 }
  - at: 30s
    report: { partitions: [P3], times: 2 }
  - at: 40s
    report: { partitions: [P4], times: 2 }
expect:
  sometimes: [recovery-completed, recovery-failed]
  observed:
    - { at: 2400ms, attempt-finished: { partition: P0, attempt: 1, succeeded: true } }
    - { at: 12400ms, attempt-finished: { partition: P1, attempt: 1, succeeded: false } }
    - { at: 13100ms, attempt-finished: { partition: P1, attempt: 2, succeeded: false } }
    - { at: 15700ms, attempt-finished: { partition: P1, attempt: 3, succeeded: true } }
    - { at: 20600ms, attempt-finished: { partition: P2, attempt: 1, succeeded: false } }
    - { at: 23100ms, attempt-finished: { partition: P2, attempt: 2, succeeded: true } }
    - { at: 31200ms, attempt-finished: { partition: P3, attempt: 1, succeeded: false } }
    - { at: 33700ms, attempt-finished: { partition: P3, attempt: 2, succeeded: true } }
    - { at: 41800ms, attempt-finished: { partition: P4, attempt: 1, succeeded: false } }
    - { at: 44300ms, attempt-finished: { partition: P4, attempt: 2, succeeded: true } }
    - { count: 10, attempt-finished: {} }
    - { count: 0, escalated: {} }
thresholds:
  failures: ["=5"]
  successes: ["=5"]
  recovery.success.rate: ["=50%"]
  recovery.latency: ["min=2400ms", "max=5700ms", "count=5"]
