apiVersion: faultline/v2
name: launch-notes
programs:
  server:
    main: io.faultline.scenario.ScriptedProgram
    jvmOptions: [-XX:+UseZGC]
    arguments:
      - "spawn hostname"
      - "sleep 9000"
phases: { chaos: 2s }
expect: { never: [uncaught-exception] }
