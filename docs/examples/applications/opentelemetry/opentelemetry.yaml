apiVersion: faultline/v2
name: opentelemetry
about: the OpenTelemetry agent adds a trace context to every request, also after a restart
programs:
  libraries:
    - io.opentelemetry.javaagent:opentelemetry-javaagent:2.34.0
    - org.apache.httpcomponents:httpclient:4.5.14
  server: { main: Traced.java, arguments: [server] }
  client:
    main: Traced.java
    arguments: [client]
    jvmOptions: ["-javaagent:opentelemetry-javaagent-2.34.0.jar"]
    environment: { OTEL_TRACES_EXPORTER: none, OTEL_METRICS_EXPORTER: none, OTEL_LOGS_EXPORTER: none }
phases: { chaos: 6s, quiet: 3s }
faults: [{ at: 2500ms, for: 1s, kill: { nodes: [client] } }]
expect:
  observed:
    - { printed: { line: "/^trace .00-[0-9a-f]{32}-/" }, count: 14 }
    - { printed: { line: trace null }, count: 0 }
