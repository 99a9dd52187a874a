apiVersion: faultline/v2
name: uncaught-exception
programs:
  server:
    main: io.faultline.scenario.ScriptedProgram
    arguments:
      - "started"
      - "throw order-15 is missing"
      - "sleep 9000"
phases: { chaos: 2s }
expect: { observed: [{ printed: { line: started } }] }
