apiVersion: faultline/v2
name: tape
about: a program with a Tape queue file is stopped at random; does it take each job once?
params: { major: 1 }
programs:
  libraries: ["com.squareup:tape:1.2.3", "com.squareup.tape2:tape:2.0.0-beta1"]
  spool: { main: Spool.java, arguments: [$major] }
phases: { warmup: 2s, chaos: 30s, quiet: 10s }
swarm: { faults: 10, nodes: [spool], kinds: [kill, graceful-stop, pause, slow-disk] }
expect:
  always: [linearizable]
  observed: [{ between: 35s..40s, printed: { line: /call \d+ returned/ } }]
