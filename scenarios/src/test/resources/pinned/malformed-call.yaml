apiVersion: faultline/v2
name: malformed-call
programs:
  client:
    main: io.faultline.scenario.ScriptedProgram
    arguments:
      - "call 1: put x 1"
      - "call 1 returned"
      - "call 2: put x 2"
      - "call 2 returned"
      - "call 3: read x"
      - "call 3 returned 1"
phases: { chaos: 2s }
expect: { always: [linearizable] }
