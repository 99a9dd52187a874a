apiVersion: faultline/v2
name: hsqldb-full-disk
about: a program commits to HSQLDB while its disk is sometimes full; does the database keep every committed row?
params: { release: 2.7.4 }
programs:
  libraries: ["org.hsqldb:hsqldb:$release"]
  journal: { main: Journal.java, restartAfter: 1s }
phases: { warmup: 2s, chaos: 20s, quiet: 12s }
swarm: { faults: 6, nodes: [journal], kinds: [kill, disk-full] }
expect:
  always: [no-acknowledged-write-lost]
