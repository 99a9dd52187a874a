apiVersion: faultline/v2
name: h2-mvstore
about: a program syncs each entry to H2's MVStore under random faults; does the store keep them all?
params: { release: 1.4.199 }
programs:
  libraries: ["com.h2database:h2:$release"]
  journal: { main: Journal.java }
phases: { warmup: 2s, chaos: 60s, quiet: 12s }
swarm: { faults: 10, nodes: [journal], kinds: [crash, kill, graceful-stop, pause, slow-disk] }
expect:
  always: [no-acknowledged-write-lost]
  observed: [{ between: 67s..72s, printed: { line: /call \d+ returned/ } }]
