apiVersion: faultline/v2
name: expected-loss
programs:
  client:
    main: io.faultline.scenario.ScriptedProgram
    arguments:
      - "call 1: add s a"
      - "call 1 returned"
      - "call 2: list s store"
      - "call 2 returned"
phases: { chaos: 2s }
expect: { breaks: [at-least-once], tolerates: [linearizable] }
