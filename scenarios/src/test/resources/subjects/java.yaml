apiVersion: faultline/v2
name: java
programs:
  app: { main: io.faultline.scenario.ScriptedProgram, arguments: [started, sleep 9000] }
  client: { main: io.faultline.scenario.ScriptedProgram, arguments: [sleep 2000, "call 1: add s a", sleep 1, call 1 returned] }
topology: { network: { latency: 1ms } }
phases: { chaos: 3s }
faults: [{ at: 1s, for: 500ms, crash: { nodes: [app] } }]
expect: { observed: [{ printed: { line: started }, count: 1 }] }
