apiVersion: faultline/v2
name: sc-38-rolling
about: a rolling recovery has a fifth of the entities back after 85 ms, and one more every 35 ms
topology: { partitions: 5, network: { latency: 0ms } }
protocol:
  suspicion: { policy: counting }
  recovery: { scope: { kind: rolling, batch: 200 }, stops: all }
phases: { chaos: 2s }
script:
  - at: 0s
    report: { partitions: [P0], times: 2 }
expect:
  observed:
    - { at: 85ms, entities-restored: { partition: P0, entities: 200, missing: 800 } }
    - { at: 120ms, entities-restored: { partition: P0, entities: 200, missing: 600 } }
    - { at: 155ms, entities-restored: { partition: P0, entities: 200, missing: 400 } }
    - { at: 190ms, entities-restored: { partition: P0, entities: 200, missing: 200 } }
    - { at: 225ms, entities-restored: { partition: P0, entities: 200, missing: 0 } }
    - { at: 225ms, status-changed: { partition: P0, to: healthy } }
    - { count: 5, entities-restored: {} }
