apiVersion: faultline/v2
name: sc-16-escalation-of-a-crash
about: a peer cannot reconnect to a crashed peer, escalates to stronger remedies and finally rolls back
topology: { partitions: 5, network: { latency: 0ms }, inStep: true }
protocol:
  peers: {}
phases: { chaos: 20m }
script:
  - { at: 30s, incident: { by: n0, trouble: crash, nodes: [n4], stuck: true } }
expect:
  observed:
    - { at: 30s, remedy-chosen: { remedy: active-reconnection } }
    - { at: 335s, remedy-chosen: { remedy: majority-rule } }
    - { at: 640s, remedy-chosen: { remedy: emergency-rollback } }
    - { at: 945s, incident-given-up: {} }
