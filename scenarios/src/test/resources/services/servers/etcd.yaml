apiVersion: faultline/v2
name: etcd
about: does the server keep every write that it has acknowledged?
programs:
  db: { service: etcd, replicas: 3 }
  client:
    main: EtcdWrites.java
    libraries: ["com.google.code.gson:gson:2.15.0"]
    arguments: [14]
phases: { warmup: 3s, chaos: 10s, quiet: 20s }
expect:
  observed:
    - { by: client, printed: { line: "/^acknowledged [1-9]/" } }
    - { by: client, printed: { line: lost 0 } }
