# Test 5 of 18 in Phase45E2EValidationTest of Luciferase (github.com/Hellblazer/Luciferase): partitions 0 and 1
# of 4 fail 500 ms apart; that both are suspected, and a total below 5 s, are asserted. Half of all is no
# majority, so with the quorum wired as documented nobody is recovered; the test passes because it wires none.
apiVersion: faultline/v2
name: two-way-cascade
about: half of four partitions fail one after the other and are never recovered, since half is no majority
topology: { partitions: 4 }
protocol:
  suspicion: { policy: confirming, confirm: 1s }
  recovery: { maxConcurrent: 3, lockTimeout: 30s }
phases: { chaos: 10s }
script:
  - at: 0s
    report: { partitions: [P0] }
  - at: 50ms
    report: { partitions: [P0] }
  - at: 500ms
    report: { partitions: [P1] }
  - at: 550ms
    report: { partitions: [P1] }
expect:
  sometimes: [recovery-escalated]
  observed:
    - { at: 50ms, status-changed: { partition: P0, to: suspected } }
    - { at: 550ms, status-changed: { partition: P1, to: suspected } }
    - { at: 550ms, quorum-lost: { active: 2, total: 4 } }
    - { at: 1050ms, status-changed: { partition: P0, to: failed } }
    - { at: 1050ms, quorum-judged: { partition: P0, state: 3, active: 2, in-progress: 0, total: 4 } }
    - { at: 1550ms, status-changed: { partition: P1, to: failed } }
    - { at: 1550ms, quorum-judged: { partition: P1, state: 3, active: 2, in-progress: 0, total: 4 } }
    - { count: 2, escalated: { cause: quorum-lost } }
    - { count: 0, phase-entered: {} }
    - { count: 0, status-changed: { to: healthy } }
thresholds:
  quorum.losses: ["=2"]
  attempts: ["=0"]
