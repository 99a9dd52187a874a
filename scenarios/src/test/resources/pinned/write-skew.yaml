apiVersion: faultline/v2
name: write-skew
programs:
  client:
    main: io.faultline.scenario.ScriptedProgram
    arguments:
      - "call 1: transaction d read x, append y 1"
      - "call 2: transaction d read y, append x 2"
      - "call 1 returned []"
      - "call 2 returned []"
      - "call 3: transaction d read x, read y"
      - "call 3 returned [2] [1]"
phases: { chaos: 2s }
expect: { always: [read-committed, snapshot-isolation, serializable] }
