apiVersion: faultline/v2
name: wrong-total
programs:
  client:
    main: io.faultline.scenario.ScriptedProgram
    arguments:
      - "call 1: balances b store"
      - "call 1 returned 5 5"
      - "call 2: transfer b x y 1"
      - "call 2 has no answer"
      - "call 3: balances b store"
      - "call 3 returned 4 5"
phases: { chaos: 2s }
expect: { always: [conserved-total] }
