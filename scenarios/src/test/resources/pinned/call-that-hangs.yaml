apiVersion: faultline/v2
name: call-that-hangs
programs:
  client:
    main: io.faultline.scenario.ScriptedProgram
    arguments:
      - "call 1: write x 1"
      - "call 1 returned"
      - "call 2: read x"
      - "call 2 returned 1"
      - "call 3: write x 2"
      - "sleep 999000"
phases: { chaos: 40s }
expect: { always: [linearizable] }
