apiVersion: faultline/v2
name: register-holds
programs:
  client:
    main: io.faultline.scenario.ScriptedProgram
    arguments:
      - "call 1: write x 1"
      - "call 1 returned"
      - "call 2: read x"
      - "call 2 returned 1"
phases: { chaos: 2s }
expect: { always: [linearizable, read-your-writes] }
