apiVersion: faultline/v2
name: restart-loop
programs:
  web:
    main: io.faultline.scenario.SimpleServer
    properties: { warmUp: 5000 }
    healthcheck: { http: /, interval: 1s, restart: { base: 1s } }
phases: { chaos: 4s, quiet: 30s }
faults: [{ at: 2s, for: 1s, kill: { nodes: [web] } }]
expect: { never: [recovery-livelock] }
