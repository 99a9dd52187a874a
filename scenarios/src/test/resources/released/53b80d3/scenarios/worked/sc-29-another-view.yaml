apiVersion: faultline/v2
name: sc-29-another-view
about: a request made in one view is neither decided nor executed in another
topology: { partitions: 7, network: { latency: 10ms } }
protocol:
  detector: { kind: views, round: 0ms }
  leadership: { kind: view-order, committee: { size: 7, timeout: 5s } }
  recovery: { stops: all }
phases: { chaos: 8s }
script:
  - at: 1s
    propose: { by: n4 }
  - at: 1005ms
    change-view: { left: [n0] }
  - at: 2s
    propose: { by: n4, later: 1s }
  - at: 2500ms
    change-view: { left: [n1] }
expect:
  tolerates: [no-false-failure]
  observed:
    - { at: 1005ms, proposal-decided: { number: 1, view: 1, outcome: aborted } }
    - { at: 2020ms, proposal-decided: { number: 2, view: 2, outcome: approved } }
    - { at: 3020ms, proposal-decided: { number: 2, view: 2, outcome: outdated } }
