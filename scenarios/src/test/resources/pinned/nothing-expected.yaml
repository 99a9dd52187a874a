apiVersion: faultline/v2
name: nothing-expected
programs:
  server:
    main: io.faultline.scenario.ScriptedProgram
    arguments:
      - "started"
phases: { chaos: 2s }
