apiVersion: faultline/v2
name: sc-09-evidence-in-time
about: a sign of life at the very end of the confirmation time still clears the suspicion
topology: { partitions: 3 }
protocol:
  suspicion: { policy: confirming, confirm: 1s }
phases: { chaos: 5s }
script:
  - at: 0s
    report: { partitions: [P1], times: 2 }
  - at: 1s
    sign-of-life: { partitions: [P1] }
expect:
  never: [partition-failed]
  sometimes: [suspicion-withdrawn]
  observed:
    - { at: 0s, status-changed: { partition: P1, to: suspected } }
    - { at: 1s, status-changed: { partition: P1, from: suspected, to: healthy, reason: false-alarm } }
    - { count: 2, status-changed: {} }
