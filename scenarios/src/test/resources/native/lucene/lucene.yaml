apiVersion: faultline/v2
name: lucene
programs:
  libraries: ["org.apache.lucene:lucene-core:10.6.1", "io.netty:netty-buffer:4.2.22.Final"]
  indexer: { main: Indexer.java }
phases: { warmup: 0s, chaos: 5s, quiet: 1s }
faults: [{ at: 2s, for: 1s, kill: { nodes: [indexer] } }]
expect:
  observed:
    - { printed: { line: "1 documents, direct buffer holds 7" } }
    - { printed: { line: "2 documents, direct buffer holds 7" } }
