apiVersion: faultline/v2
name: lost-write
programs:
  store1:
    main: io.faultline.scenario.ScriptedProgram
    arguments:
      - "sleep 100"
      - "WARN dropped item-b1"
      - "sleep 9000"
  store2:
    main: io.faultline.scenario.ScriptedProgram
    arguments:
      - "sleep 9000"
  client:
    main: io.faultline.scenario.ScriptedProgram
    arguments:
      - "call 1: add s item-a1"
      - "call 1 returned"
      - "call 2: add s item-b1"
      - "call 2 returned"
      - "sleep 1500"
      - "call 3: list s store1:7070"
      - "call 3 returned item-a1"
      - "call 4: list s store2:7070"
      - "call 4 returned item-a1 item-b1"
phases: { chaos: 2s }
faults:
  - { at: 500ms, for: 100ms, crash: { nodes: [store2] } }
  - { at: 1s, for: 100ms, crash: { nodes: [store1] } }
expect: { always: [at-least-once, no-acknowledged-write-lost] }
