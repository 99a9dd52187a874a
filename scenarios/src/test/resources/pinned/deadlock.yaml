apiVersion: faultline/v2
name: deadlock
programs:
  server:
    main: io.faultline.scenario.ScriptedProgram
    arguments:
      - "deadlock"
phases: { chaos: 2s }
expect: { never: [uncaught-exception] }
