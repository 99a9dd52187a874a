apiVersion: faultline/v2
name: late-start
programs:
  server:
    main: io.faultline.scenario.ScriptedProgram
    arguments:
      - "started"
  reader:
    main: io.faultline.scenario.ScriptedProgram
    starts: 5s
    arguments:
      - "started"
phases: { chaos: 2s }
expect: { never: [uncaught-exception] }
