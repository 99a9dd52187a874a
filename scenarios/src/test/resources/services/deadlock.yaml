apiVersion: faultline/v2
name: deadlock
programs:
  db: { service: postgres }
  client: { main: Deadlock.java, libraries: ["org.postgresql:postgresql:42.7.15"] }
phases: { warmup: 0s, chaos: 8s, quiet: 0s }
