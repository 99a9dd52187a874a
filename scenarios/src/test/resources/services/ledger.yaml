apiVersion: faultline/v2
name: ledger
params: { mode: atomic }
programs:
  db: { service: postgres }
  client:
    main: Ledger.java
    libraries: ["org.postgresql:postgresql:42.7.15"]
    arguments: [$mode]
    starts: 1s
topology: { network: { latency: 1ms } }
phases: { warmup: 0s, chaos: 55s, quiet: 15s }
expect:
  observed:
    - { printed: { line: "/^acknowledged \\d\\d\\d/" } }
    - { printed: { line: lost rows 0 } }
    - { printed: { line: lost updates 0 } }
    - { printed: { line: partial migrations 0 } }
    - { printed: { line: /reused id/ }, count: 0 }
