apiVersion: faultline/v2
name: server-stays-down
programs:
  server: { command: [sleep, "60"] }
phases: { chaos: 2s, quiet: 1s }
faults: [{ at: 1s, kill: { nodes: [server] } }]
expect: { eventually: [{ programs-up: { within: 500ms } }] }
