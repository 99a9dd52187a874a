apiVersion: faultline/v2
name: okhttp
about: OkHttp polls an HTTP/2 server under random faults; does it get responses again afterwards?
params: { release: 3.14.4 }
programs:
  server: { main: Server.java, libraries: ["com.squareup.okhttp3:mockwebserver:3.14.5"] }
  client:
    main: Client.java
    libraries: ["com.squareup.okhttp3:mockwebserver:$release"]
    arguments: ["http://server/status"]
topology: { network: { latency: 1ms..10ms } }
phases: { warmup: 5s, chaos: 90s, quiet: 30s }
swarm:
  faults: 10
  nodes: [server, client]
  kinds: [kill, crash, pause, isolation, message-loss, message-delay, connection-reset, connection-blackhole, connection-delay]
expect:
  observed: [{ by: client, between: 110s..120s, printed: { line: /call \d+ returned/ } }]
