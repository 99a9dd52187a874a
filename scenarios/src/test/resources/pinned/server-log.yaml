apiVersion: faultline/v2
name: server-log
programs:
  server:
    main: io.faultline.scenario.ScriptedProgram
    arguments:
      - "listen 8080"
      - "INFO AccessLog call 1: read /orders"
      - "INFO AccessLog call 1 returned 200"
      - "sleep 9000"
  client:
    main: io.faultline.scenario.ScriptedProgram
    arguments:
      - "call 1: write x 1"
      - "call 1 returned"
      - "call 2: read x"
      - "call 2 returned 1"
phases: { chaos: 2s }
expect: { always: [linearizable] }
