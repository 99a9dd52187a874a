apiVersion: faultline/v2
name: forbidden-line
programs:
  server:
    main: io.faultline.scenario.ScriptedProgram
    arguments:
      - "WARN slow disk"
      - "ERROR corrupt order-15"
      - "sleep 9000"
phases: { chaos: 2s }
expect:
  observed: [{ printed: { line: /corrupt/ }, count: 0 }]
  sometimes: [uncaught-exception]
