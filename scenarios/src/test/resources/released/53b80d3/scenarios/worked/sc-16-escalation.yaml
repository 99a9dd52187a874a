apiVersion: faultline/v2
name: sc-16-escalation
about: no remedy ever completes, so a peer tries the next one every five minutes and gives up after three remedies
topology: { partitions: 5, network: { latency: 0ms }, inStep: true }
protocol:
  peers: {}
phases: { chaos: 20m }
script:
  - { at: 30s, incident: { by: n0, trouble: message-loss, nodes: [n4], stuck: true } }
expect:
  observed:
    - { at: 30s, remedy-chosen: { remedy: wait-for-heal, attempt: 1 } }
    - { at: 335s, remedy-failed: { remedy: wait-for-heal } }
    - { at: 335s, remedy-chosen: { remedy: active-reconnection, attempt: 2 } }
    - { at: 640s, remedy-chosen: { remedy: majority-rule, attempt: 3 } }
    - { at: 945s, incident-given-up: {} }
    - { count: 3, remedy-failed: {} }
    - { count: 0, remedy-chosen: { remedy: emergency-rollback } }
