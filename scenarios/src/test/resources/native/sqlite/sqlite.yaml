apiVersion: faultline/v2
name: sqlite
params: { journal: wal, synchronous: full }
programs:
  libraries: ["org.xerial:sqlite-jdbc:3.55.0.0"]
  bank: { main: Bank.java, arguments: [$journal, $synchronous], restartAfter: 500ms }
phases: { warmup: 0s, chaos: 12s, quiet: 1s }
expect:
  observed:
    - { printed: { line: "/^recovered [1-9]/" } }
