apiVersion: faultline/v2
name: threaded
programs:
  libraries: ["org.xerial:sqlite-jdbc:3.55.0.0"]
  sorter: { main: Sorter.java }
phases: { warmup: 0s, chaos: 5s }
