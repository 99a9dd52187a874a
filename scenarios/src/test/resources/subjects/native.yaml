apiVersion: faultline/v2
name: native
programs:
  app: { command: [sh, -c, "echo started; sleep 9"] }
  client: { command: [sh, -c, "sleep 2; echo call 1: add s a; sleep 0.001; echo call 1 returned"] }
topology: { network: { latency: 1ms } }
phases: { chaos: 3s }
faults: [{ at: 1s, for: 500ms, crash: { nodes: [app] } }]
expect: { observed: [{ printed: { line: started }, count: 1 }] }
