apiVersion: faultline/v2
name: sc-38-partial
about: a partial recovery restores two fifths of the entities in two fifths of the time; an operator requests the rest a second later
topology: { partitions: 5, network: { latency: 0ms } }
protocol:
  suspicion: { policy: counting }
  recovery: { scope: { kind: partial, share: 40% }, stops: all }
phases: { chaos: 2s }
script:
  - at: 0s
    report: { partitions: [P0], times: 2 }
  - at: 1s
    operator-retry: { partition: P0 }
expect:
  observed:
    - { at: 120ms, entities-restored: { partition: P0, entities: 400, missing: 600 } }
    - { at: 120ms, status-changed: { partition: P0, to: healthy } }
    - { at: 1155ms, entities-restored: { partition: P0, entities: 600, missing: 0 } }
    - { count: 2, entities-restored: {} }
