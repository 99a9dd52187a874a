apiVersion: faultline/v2
name: event-limit
programs:
  server:
    main: io.faultline.scenario.ScriptedProgram
    arguments:
      - "flood working"
phases: { chaos: 2s }
limits: { events: 500 }
expect: { never: [uncaught-exception] }
