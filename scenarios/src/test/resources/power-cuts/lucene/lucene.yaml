apiVersion: faultline/v2
name: lucene
about: the power fails during commits
params: { cuts: 320, sync: true }
programs:
  libraries: ["org.apache.lucene:lucene-core:10.6.1"]
  db: { main: LuceneStore.java, properties: { sync: $sync } }
phases: { chaos: 300s, quiet: 5s }
faults:
  - after: { printed: { line: /^found/ } }
    jitter: 1ms..60ms
    times: $cuts
    for: 10ms
    crash: { nodes: [db] }
expect: { never: [uncaught-exception] }
