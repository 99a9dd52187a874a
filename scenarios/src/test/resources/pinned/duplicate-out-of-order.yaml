apiVersion: faultline/v2
name: duplicate-out-of-order
programs:
  client:
    main: io.faultline.scenario.ScriptedProgram
    arguments:
      - "call 1: add s k-1"
      - "call 1 returned"
      - "call 2: add s k-2"
      - "call 2 returned"
      - "call 3: list s store"
      - "call 3 returned k-2 k-1 k-2"
phases: { chaos: 2s }
expect: { always: [exactly-once, at-most-once, order-per-key] }
