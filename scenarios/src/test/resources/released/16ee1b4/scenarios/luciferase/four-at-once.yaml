# Test 13 of 18 in Phase45E2EValidationTest of Luciferase (github.com/Hellblazer/Luciferase): partitions 0, 2, 4
# and 6 of 8 fail together; a total below 5 s and no deadlock are asserted. Half of all is no majority, so with
# the quorum wired as documented nobody is recovered; the test passes because it wires none.
apiVersion: faultline/v2
name: four-at-once
about: half of eight partitions fail together and are never recovered, since half is no majority
topology: { partitions: 8 }
protocol:
  suspicion: { policy: confirming, confirm: 1s }
  recovery: { maxConcurrent: 3, lockTimeout: 30s }
phases: { chaos: 10s }
script:
  - at: 0s
    report: { partitions: [P0, P2, P4, P6] }
  - at: 50ms
    report: { partitions: [P0, P2, P4, P6] }
expect:
  sometimes: [recovery-escalated]
  observed:
    - { at: 50ms, status-changed: { partition: P0, to: suspected } }
    - { at: 50ms, status-changed: { partition: P2, to: suspected } }
    - { at: 50ms, status-changed: { partition: P4, to: suspected } }
    - { at: 50ms, status-changed: { partition: P6, to: suspected } }
    - { at: 50ms, quorum-lost: { active: 4, total: 8 } }
    - { at: 1050ms, status-changed: { partition: P0, to: failed } }
    - { at: 1050ms, quorum-judged: { partition: P0, state: 3, active: 4, in-progress: 0, total: 8 } }
    - { at: 1050ms, status-changed: { partition: P2, to: failed } }
    - { at: 1050ms, quorum-judged: { partition: P2, state: 3, active: 4, in-progress: 0, total: 8 } }
    - { at: 1050ms, status-changed: { partition: P4, to: failed } }
    - { at: 1050ms, quorum-judged: { partition: P4, state: 3, active: 4, in-progress: 0, total: 8 } }
    - { at: 1050ms, status-changed: { partition: P6, to: failed } }
    - { at: 1050ms, quorum-judged: { partition: P6, state: 3, active: 4, in-progress: 0, total: 8 } }
    - { count: 4, escalated: { cause: quorum-lost } }
    - { count: 0, phase-entered: {} }
    - { count: 0, status-changed: { to: healthy } }
thresholds:
  quorum.losses: ["=4"]
  attempts: ["=0"]
