# Test 6 of 18 in Phase45E2EValidationTest of Luciferase (github.com/Hellblazer/Luciferase): partitions 0, 1 and
# 2 of 6 fail 100 ms apart; that all are suspected, and a total below 8 s, are asserted. Half of all is no
# majority, so with the quorum wired as documented nobody is recovered; the test passes because it wires none.
apiVersion: faultline/v2
name: three-way-cascade
about: half of six partitions fail one after the other and are never recovered, since half is no majority
topology: { partitions: 6 }
protocol:
  suspicion: { policy: confirming, confirm: 1s }
  recovery: { maxConcurrent: 3, lockTimeout: 30s }
phases: { chaos: 10s }
script:
  - at: 0s
    report: { partitions: [P0] }
  - at: 50ms
    report: { partitions: [P0] }
  - at: 100ms
    report: { partitions: [P1] }
  - at: 150ms
    report: { partitions: [P1] }
  - at: 200ms
    report: { partitions: [P2] }
  - at: 250ms
    report: { partitions: [P2] }
expect:
  sometimes: [recovery-escalated]
  observed:
    - { at: 50ms, status-changed: { partition: P0, to: suspected } }
    - { at: 150ms, status-changed: { partition: P1, to: suspected } }
    - { at: 250ms, status-changed: { partition: P2, to: suspected } }
    - { at: 250ms, quorum-lost: { active: 3, total: 6 } }
    - { at: 1050ms, status-changed: { partition: P0, to: failed } }
    - { at: 1050ms, quorum-judged: { partition: P0, state: 3, active: 3, in-progress: 0, total: 6 } }
    - { at: 1150ms, status-changed: { partition: P1, to: failed } }
    - { at: 1150ms, quorum-judged: { partition: P1, state: 3, active: 3, in-progress: 0, total: 6 } }
    - { at: 1250ms, status-changed: { partition: P2, to: failed } }
    - { at: 1250ms, quorum-judged: { partition: P2, state: 3, active: 3, in-progress: 0, total: 6 } }
    - { count: 3, escalated: { cause: quorum-lost } }
    - { count: 0, phase-entered: {} }
    - { count: 0, status-changed: { to: healthy } }
thresholds:
  quorum.losses: ["=3"]
  attempts: ["=0"]
