apiVersion: faultline/v2
name: output-limit
programs:
  server:
    main: io.faultline.scenario.ScriptedProgram
    arguments:
      - "flood working"
phases: { chaos: 2s }
limits: { output: 2KB }
expect: { never: [uncaught-exception] }
