apiVersion: faultline/v2
name: closed-package
programs:
  server:
    main: io.faultline.scenario.ScriptedProgram
    arguments:
      - "java.lang.reflect.InaccessibleObjectException: module java.base does not \"opens java.nio\" to unnamed module"
      - "exit 1"
phases: { chaos: 2s }
expect: { always: [linearizable] }
